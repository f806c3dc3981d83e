#include "actors/chat/files/api/bucket_deletion.hpp"
#include "actors/chat/files/api/bucket_warnings.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <gtest/gtest.h>

#include <deque>

namespace jindou::actors::http {

namespace {

struct bucket_deletion_test : testing::Test {
  bucket_deletion_test() {
    files.bucket_url = "https://public.example/chat";
    files.delete_url = "http://inner.example/chat";
  }

  static bucket_response error(long status, const std::string& code) {
    return {status, {}, "<Error><Code>" + code + "</Code>Signature</Error>"};
  }

  static bucket_response listing(const std::vector<std::string>& keys,
                                 const std::string& more = "false") {
    auto body = "<ListBucketResult><IsTruncated>" + more + "</IsTruncated>";
    for (const auto& x : keys)
      body += "<Contents><Key>" + x + "</Key></Contents>";
    return {200, {}, body + "</ListBucketResult>"};
  }

  static std::string key_of(std::string_view uid, std::string_view type = "") {
    return new_file_key(uid, {2, "g"}, type, as_bytes("0123456789abcdef"));
  }

  /// A request beyond `all` gets no response.
  send_probe_fun responding(std::deque<bucket_response> all) {
    urls.clear();
    return [this, all = std::move(all)](const bucket_probe& x) {
      urls.push_back(x.url);
      return urls.size() > all.size() ? bucket_response{}
                                      : all[urls.size() - 1];
    };
  }

  bool deletes(std::deque<bucket_response> all) {
    const auto res
      = delete_from_bucket(files, key_of("ann"), 0, responding(std::move(all)));
    EXPECT_TRUE(res || res.error().find("Signature") == std::string::npos);
    return static_cast<bool>(res);
  }

  result<file_page, std::string> list(std::deque<bucket_response> all,
                                      std::string after = {}) {
    return list_in_bucket(files, {files_prefix_of("ann"), std::move(after)}, 0,
                          responding(std::move(all)));
  }

  option_sections::files files;
  std::vector<std::string> urls;
};

TEST_F(bucket_deletion_test, needs_a_store_that_says_the_file_is_gone) {
  EXPECT_TRUE(deletes({{204}, error(404, "NoSuchKey")}));
  EXPECT_TRUE(urls[0].starts_with(files.delete_url + '/' + key_of("ann")));
  EXPECT_TRUE(deletes({{204}, error(403, "AccessDenied")}));
  EXPECT_TRUE(deletes({error(404, "NoSuchKey")}));
  for (const long status : {0, 200, 204, 206, 302, 403, 404, 500}) {
    EXPECT_FALSE(deletes({{status}, {status}})) << status;
    EXPECT_FALSE(deletes({{204}, {status}})) << status;
  }
  EXPECT_FALSE(deletes({error(404, "NoSuchBucket")}));
  EXPECT_FALSE(deletes({error(403, "AccessDenied"), error(404, "NoSuchKey")}));
}

TEST_F(bucket_deletion_test, notices_a_delete_marker_in_either_response) {
  const auto kind = [this](std::deque<bucket_response> all) {
    return *delete_from_bucket(files, key_of("ann"), 0,
                               responding(std::move(all)));
  };
  auto missing = error(404, "NoSuchKey");
  EXPECT_EQ(kind({{204, {{"x-amz-delete-marker", "false"}}}, missing}),
            deletion::complete);
  EXPECT_EQ(kind({{204, {{"x-amz-delete-marker", "true"}}}, missing}),
            deletion::hidden);
  missing.headers["x-amz-delete-marker"] = "true";
  EXPECT_EQ(kind({{204}, missing}), deletion::hidden);
}

TEST_F(bucket_deletion_test, sends_nothing_without_a_delete_url) {
  files.delete_url.clear();
  EXPECT_FALSE(deletes({error(404, "NoSuchKey")}));
  EXPECT_FALSE(list({listing({})}));
  EXPECT_TRUE(urls.empty());
}

TEST_F(bucket_deletion_test, lists_only_the_files_of_the_range) {
  const auto png = key_of("ann", "image/png");
  const auto got = list(
    {listing({key_of("ann"), png, key_of("ben"), png + "/../x"}, "true")},
    key_of("ann"));
  ASSERT_TRUE(got);
  EXPECT_EQ(got->keys, std::vector{png});
  EXPECT_TRUE(got->has_more);
  EXPECT_FALSE(list({listing({key_of("ben")}, "true")}));
  EXPECT_FALSE(list({{200, {}, "<html>"}, {200, {}, "<ListBucketResult>"}}));
}

TEST_F(bucket_deletion_test, finds_the_bucket_in_the_path_or_in_the_host) {
  files.delete_url += "/a";
  const auto key = key_of("ann");
  EXPECT_EQ(list({listing({"a/" + key})})->keys, std::vector{key});
  EXPECT_TRUE(urls[0].starts_with("http://inner.example/chat/?"));
  EXPECT_NE(urls[0].find("&prefix=a%2F"), std::string::npos);
  EXPECT_EQ(list({error(404, "NoSuchKey"), listing({"chat/a/" + key})})->keys,
            std::vector{key});
  EXPECT_TRUE(urls[1].starts_with("http://inner.example/?"));
}

TEST_F(bucket_deletion_test, warns_of_an_aws_address_that_cannot_work) {
  files.region = "eu-west-1";
  for (const auto& [host, expected] :
       std::initializer_list<std::pair<std::string, std::string>>{
         {"chat.s3.eu-west-1.amazonaws.com", ""},
         {"s3.eu-west-1.amazonaws.com/chat", ""},
         {"s3.us-east-2.s3-eu-west-1.amazonaws.com", ""},
         {"chat.s3.dualstack.eu-west-1.amazonaws.com", ""},
         {"chat.s3-accelerate.amazonaws.com", ""},
         {"s3-1.us-east-2.elb.amazonaws.com/chat", ""},
         {"ec2-1.us-east-2.compute.amazonaws.com/chat", ""},
         {"s3.eu-west-1.amazonaws.com", "names no bucket"},
         {"my-chat-1.s3.amazonaws.com", "names no region"},
         {"chat.s3.us-east-2.amazonaws.com", "is in the region us-east-2"},
         {"chat.s3.cn-north-1.amazonaws.com.cn", "is in the region cn-north-1"},
         {"a@b", "must be"}}) {
    files.delete_url = "https://" + host;
    const auto got = bucket_warnings(files);
    ASSERT_EQ(got.size(), expected.empty() ? 0U : 1U) << host;
    EXPECT_TRUE(got.empty()
                || got[0].starts_with("files.delete-url " + expected));
  }
}

TEST_F(bucket_deletion_test, warns_of_a_quoted_or_temporary_key) {
  const auto warnings = [this](const char* id, const char* secret = "s") {
    files.access_key_id = id;
    files.secret_access_key = secret;
    return bucket_warnings(files).size();
  };
  EXPECT_EQ(warnings("AKIAIOSFODNN7EXAMPLE") + warnings("ASIA-team"), 0U);
  for (const auto* id : {"ASIAIOSFODNN7EXAMPLE", "STS.abc", "\"id\"", "id\r"})
    EXPECT_EQ(warnings(id), 1U) << id;
  EXPECT_EQ(warnings("id", "'s'"), 1U);
}

} // namespace

} // namespace jindou::actors::http
