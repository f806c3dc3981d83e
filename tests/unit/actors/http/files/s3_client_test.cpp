#include "actors/buckets/s3_client.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <string>
#include <vector>

namespace jindou::actors::http {

namespace {

using namespace std::chrono_literals;

struct s3_client_test : testing::Test {
  static bucket_response refusal(long status, const std::string& code,
                                 const std::string& more = {}) {
    return {status, {}, "<Error><Code>" + code + "</Code>" + more + "</Error>"};
  }

  static bucket_response objects(const std::string& xml) {
    return {200, {}, "<ListBucketResult>" + xml + "</ListBucketResult>"};
  }

  static bucket_response versions(const std::string& xml) {
    return {200, {}, "<ListVersionsResult>" + xml + "</ListVersionsResult>"};
  }

  static std::string entry(const std::string& kind, const std::string& key,
                           const std::string& id, bool is_latest = false) {
    return '<' + kind + "><Key>" + key + "</Key><VersionId>" + id
           + "</VersionId><IsLatest>" + (is_latest ? "true" : "false")
           + "</IsLatest><LastModified>2027-01-01T00:00:00.000Z</"
             "LastModified></"
           + kind + '>';
  }

  /// The last response is repeated.
  s3_client responding(std::deque<bucket_response> all) {
    sent.clear();
    pauses.clear();
    responses = std::move(all);
    const auto send = [this](const bucket_probe& x) {
      sent.push_back(x);
      return responses[std::min(sent.size(), responses.size()) - 1];
    };
    const auto wait = [this](std::chrono::milliseconds x) {
      pauses.push_back(x);
      now += x;
      return goes_on;
    };
    return {access, "backup.url", {send, [this] { return now; }, 120s, wait}};
  }

  std::vector<std::string> deleted_versions() const {
    std::vector<std::string> res;
    for (const auto& x : sent)
      if (x.method == "DELETE")
        res.push_back(x.url.substr(x.url.find("versionId=") + 10, 2));
    return res;
  }

  bucket_access access{"http://store.example/chat", "us-east-1", "id", "s"};
  std::chrono::system_clock::time_point now{500'000h};
  std::deque<bucket_response> responses;
  std::vector<bucket_probe> sent;
  std::vector<std::chrono::milliseconds> pauses;
  bool goes_on = true;
};

TEST_F(s3_client_test, repeats_only_what_can_succeed_later) {
  for (const auto& x : {bucket_response{},
                        {408},
                        {429},
                        {500},
                        {502},
                        refusal(503, "SlowDown"),
                        {504},
                        refusal(409, "OperationAborted"),
                        refusal(400, "RequestTimeout")})
    EXPECT_EQ(*responding({x, x, {200, {}, "a"}}).get("k"), "a") << x.status;
  for (const auto& x : {refusal(400, "InvalidRequest"),
                        {301},
                        refusal(403, "AccessDenied"),
                        {404},
                        refusal(409, "InvalidBucketState"),
                        {501}}) {
    EXPECT_FALSE(responding({x, {200}}).put("k", "a")) << x.status;
    EXPECT_EQ(sent.size(), 1U);
  }
}

TEST_F(s3_client_test, waits_longer_each_time_until_a_request_succeeds) {
  auto client = responding({{503}});
  const auto began = now;
  EXPECT_FALSE(client.get("k"));
  EXPECT_GE(now - began, 120s);
  EXPECT_LE(now - began, 130s);
  EXPECT_TRUE(std::is_sorted(pauses.begin(), pauses.begin() + 7));
  EXPECT_NE(sent.front().url, sent.back().url);
  pauses.clear();
  goes_on = false;
  EXPECT_FALSE(client.get("k"));
  ASSERT_EQ(pauses.size(), 1U);
  EXPECT_LE(pauses[0], 100ms);
}

TEST_F(s3_client_test, obeys_retry_after_and_soon_gives_up_a_dead_address) {
  EXPECT_TRUE(responding({{429, {{"retry-after", "7"}}}, {200}}).get("k"));
  EXPECT_EQ(pauses, std::vector{7'000ms});
  const auto began = now;
  EXPECT_FALSE(responding({{}}).get("k"));
  EXPECT_LE(now - began, 12s);
}

TEST_F(s3_client_test, sends_and_signs_the_checksum_of_an_upload) {
  EXPECT_TRUE(responding({{500}, {200}}).put("k", "abc"));
  EXPECT_EQ(sent[1].body, "abc");
  EXPECT_EQ(sent[1].headers.back().second, "kAFQmDzST7DWlj99KOF/cg==");
  EXPECT_NE(sent[1].url.find("SignedHeaders=content-md5%3Bhost"),
            std::string::npos);
}

TEST_F(s3_client_test, takes_the_region_of_the_store_unless_an_option_has_one) {
  const auto wrong = refusal(400, "Malformed", "<Region>garage</Region>");
  EXPECT_FALSE(responding({wrong, {200}}).get("k"));
  access.is_region_guessed = true;
  for (const auto& x : {wrong, {400, {{"x-amz-bucket-region", "garage"}}}}) {
    auto client = responding({x, {200}});
    EXPECT_TRUE(client.get("k") && client.get("k"));
    EXPECT_NE(sent.at(2).url.find("%2Fgarage%2Fs3"), std::string::npos);
  }
  EXPECT_FALSE(responding({wrong}).get("k"));
  EXPECT_EQ(sent.size(), 2U);
}

TEST_F(s3_client_test, a_denied_object_is_missing_only_if_a_listing_lacks_it) {
  const auto denied = refusal(403, "AccessDenied");
  const auto with = [](const std::string& key) {
    return objects("<Contents><Key>" + key + "</Key></Contents>");
  };
  EXPECT_EQ(*responding({denied, objects("")}).get("k"), std::nullopt);
  EXPECT_EQ(*responding({denied, with("k-0")}).get("k"), std::nullopt);
  EXPECT_FALSE(responding({denied, with("k")}).get("k"));
  EXPECT_FALSE(responding({denied}).get("k"));
}

TEST_F(s3_client_test, shows_the_message_of_the_provider_without_secrets) {
  const auto message = "<Message>It&apos;s over\n" + std::string(64, 'f') + ' '
                       + std::string(999, ' ') + "today</Message>";
  const auto done
    = responding({refusal(400, "ExpiredToken", message)}).put("k", "a");
  EXPECT_EQ(done.error(), "status 400 (ExpiredToken: It's over ... today). The "
                          "node needs a permanent key in backup.access-key-id");
}

TEST_F(s3_client_test, follows_the_pages_of_a_listing_to_their_end) {
  const auto page
    = objects("<Contents><Key>a/1</Key><Size>5</Size></Contents>"
              "<Contents><Key>b/1</Key></Contents>"
              "<IsTruncated>true</IsTruncated>"
              "<NextContinuationToken>x&amp;y</NextContinuationToken>");
  std::uint64_t bytes = 0;
  const auto add = [&bytes](const listed_object& x) { bytes += x.bytes + 100; };
  EXPECT_TRUE(responding({page, objects("")}).list("a/", add));
  EXPECT_EQ(bytes, 105U);
  EXPECT_NE(sent[1].url.find("continuation-token=x%26y"), std::string::npos);
  EXPECT_FALSE(responding({page}).list("a/", add));
  EXPECT_FALSE(
    responding({{200, {}, page.body.substr(0, 70)}}).list("a/", add));
}

TEST_F(s3_client_test, repeats_a_listing_that_is_broken_xml) {
  const auto page = objects("<Contents><Key>a/1</Key></Contents>");
  std::size_t found = 0;
  const auto add = [&found](const listed_object&) { ++found; };
  for (std::size_t bytes = 1; bytes < page.body.size(); ++bytes) {
    const bucket_response cut{200, {}, page.body.substr(0, bytes)};
    EXPECT_TRUE(responding({cut, cut, cut, page}).list("a/", add)) << bytes;
    EXPECT_EQ(found, bytes);
  }
  auto known = responding({page, {200}, {200, {}, "<html>"}, page});
  EXPECT_TRUE(known.list("a/", add));
  EXPECT_TRUE(known.list("a/", add));
  EXPECT_EQ(pauses.size(), 2U);
}

TEST_F(s3_client_test, does_not_repeat_a_listing_at_a_wrong_address) {
  for (const auto* body : {"", "OK", "<!DOCTYPE html><HTML><p>Welcome"}) {
    const auto page = responding({{200, {}, body}}).list_some("a/", "", 1);
    ASSERT_FALSE(page);
    EXPECT_TRUE(page.error().contains("not the response of a bucket"));
    EXPECT_TRUE(pauses.empty());
  }
}

TEST_F(s3_client_test, deletes_the_versions_of_hidden_objects_before_markers) {
  const auto first = versions(
    entry("DeleteMarker", "a", "m1", true) + entry("Version", "a", "a2")
    + "<IsTruncated>true</IsTruncated><NextKeyMarker>a</NextKeyMarker>"
      "<NextVersionIdMarker>a2</NextVersionIdMarker>");
  const auto second
    = versions(entry("Version", "a", "a1") + entry("Version", "b", "b2", true)
               + entry("Version", "b", "b1") + entry("Version", "c", "c1")
               + entry("DeleteMarker", "c", "m2", true));
  const auto not_c = [](const auto& x) { return x.modified && x.key != "c"; };
  using names = std::vector<std::string>;
  EXPECT_EQ(*responding({first, second, {204}}).remove_versions("", not_c),
            version_removal::done);
  EXPECT_NE(
    sent[1].url.find("key-marker=a&prefix=&version-id-marker=a2&versions="),
    std::string::npos);
  EXPECT_EQ(deleted_versions(), (names{"a2", "a1", "m1"}));
  // The marker must stay, or the object would come back.
  const auto denied = refusal(403, "AccessDenied");
  EXPECT_EQ(*responding({first, second, denied}).remove_versions("", not_c),
            version_removal::forbidden);
  EXPECT_EQ(deleted_versions(), names{"a2"});
  EXPECT_EQ(*responding({denied}).remove_versions("", not_c),
            version_removal::forbidden);
  EXPECT_FALSE(responding({first, {503}}).remove_versions("", not_c));
  EXPECT_EQ(deleted_versions(), names{});
}

TEST_F(s3_client_test, does_not_take_the_version_ids_of_r2_for_versions) {
  const auto all = [](const auto&) { return true; };
  const bucket_response stored{200, {{"x-amz-version-id", "7e"}}};
  const auto unknown = refusal(501, "NotImplemented");
  auto client = responding({stored, unknown, {403}, stored});
  EXPECT_TRUE(client.put("k", "a"));
  EXPECT_EQ(*client.remove_versions("k", all), version_removal::none_found);
  EXPECT_TRUE(client.put("k", "a"));
  EXPECT_FALSE(client.is_versioned());
  auto hiding = responding({{204, {{"x-amz-delete-marker", "true"}}}, unknown});
  EXPECT_TRUE(hiding.remove("k"));
  EXPECT_EQ(*hiding.remove_versions("k", all), version_removal::forbidden);
  EXPECT_TRUE(hiding.is_versioned());
}

} // namespace

} // namespace jindou::actors::http
