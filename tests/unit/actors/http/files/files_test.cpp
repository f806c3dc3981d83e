#include "actors/chat/files/api/file_addresses.hpp"
#include "actors/chat/files/api/file_requests.hpp"
#include "actors/http/api/demo/demo_page.hpp"
#include "messages/basics/bucket_url.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <gtest/gtest.h>

// tests/e2e/api/files.test.mjs compares the signatures with those of botocore.

namespace jindou::actors::http {

namespace {

std::string key_in_team(std::string_view content_type) {
  return new_file_key("ann", {2, "team"}, content_type,
                      as_bytes("0123456789:;<=>?"));
}

TEST(files_test, keeps_the_format_of_keys) {
  EXPECT_EQ(key_in_team("image/png"), "a6e5d57cbdaac8d6eb3f29ba0a689a2e/"
                                      "32cee6ef5c2f09fa72789f1d768def43/"
                                      "303132333435363738393a3b3c3d3e3f.png");
}

TEST(files_test, shows_only_raster_images_audio_and_video) {
  const auto shown = [](std::string_view type) {
    return shown_type_of(key_in_team(type), {2, "team"}).value_or("no key");
  };
  EXPECT_EQ(shown("IMAGE/JPG"), "image/jpeg");
  EXPECT_EQ(shown("audio/webm ;codecs=opus"), "audio/webm");
  for (const auto* x : {"image/svg+xml", "text/html", "application/pdf",
                        "video/x+xml", "image/png,text/html", "image/pngx"})
    EXPECT_EQ(shown(x), "") << x;
}

TEST(files_test, rejects_changed_keys_and_those_of_other_channels) {
  const auto key = key_in_team("text/plain");
  EXPECT_FALSE(shown_type_of(key, {3, "team"}));
  EXPECT_FALSE(shown_type_of(key, {2, "team2"}));
  for (const auto& x : {key + "0", key + ".svg", key + "/../x", key + ".png?a",
                        key.substr(1), key.substr(0, 97), key.substr(0, 33),
                        "../" + key.substr(3), '/' + key, std::string{}})
    EXPECT_FALSE(shown_type_of(x, {2, "team"})) << x;
}

TEST(files_test, rejects_an_upload_without_a_size_or_with_a_wrong_type) {
  const auto type_for = [](const std::string& more) {
    const auto res = parse_body(
      parse_upload,
      R"({"login_uid":"a","channel_id":"g","channel_type":2,)" + more + '}');
    return res ? res->content_type : "rejected";
  };
  EXPECT_EQ(type_for(R"("size":0)"), "application/octet-stream");
  EXPECT_EQ(type_for(R"("size":1,"content_type":" a/b;  c ")"), "a/b; c");
  for (const auto* x : {R"("content_type":"a/b")", R"("size":-1)",
                        R"("size":1.5)", R"("size":1,"content_type":"png")",
                        R"("size":1,"content_type":"a/b\r\nc:d")",
                        R"("size":1,"content_type":"a/\u00e4")"})
    EXPECT_EQ(type_for(x), "rejected") << x;
}

TEST(files_test, rejects_a_bucket_url_that_a_client_would_rewrite) {
  EXPECT_EQ(parse_bucket_url("http://S3.example:080/b/")->host, "s3.example");
  EXPECT_EQ(parse_bucket_url("https://[::1]")->host, "[::1]");
  for (const auto* x :
       {"s3.example/b", "http://", "http:///b", "http://a:b@c/d", "http://a:/b",
        "http://a:65536", "http://[::1/b", "http://a/b?c", "http://a#b",
        "http://a/b c", "http://a/b%20", "http://a//b", "http://a/b/.."})
    EXPECT_FALSE(parse_bucket_url(x)) << x;
}

TEST(files_test, lets_the_chat_page_use_the_bucket) {
  const auto policy = demo_policy({}, {"http://b:1/chat"});
  EXPECT_NE(policy.find("https: http://b:1; media-src blob: http://b:1;"),
            std::string::npos);
  EXPECT_TRUE(policy.ends_with("connect-src 'self' http://b:1"));
  EXPECT_NE(demo_policy({}, {"../api", "http://c"})
              .find("media-src blob: 'self' http://c;"),
            std::string::npos);
  EXPECT_EQ(demo_policy({}).find("media-src"), std::string::npos);
}

TEST(files_test, keeps_a_download_address_until_the_next_full_hour) {
  option_sections::files files;
  files.bucket_url = "http://b.invalid";
  const auto url_at = [&files](std::int64_t ms) {
    return download_signer{files, ms}.url_of(key_in_team("image/png"));
  };
  EXPECT_EQ(url_at(3'600'000), url_at(7'199'999));
  EXPECT_NE(url_at(7'199'999), url_at(7'200'000));
  EXPECT_NE(url_at(7'199'999).find("T010000Z&X-Amz-Expires=7200&"),
            std::string::npos);
}

TEST(files_test, warns_if_a_sent_file_can_be_replaced) {
  const auto warns = [](const char* store, const char* url) {
    option_sections::files files;
    files.store = store;
    files.bucket_url = url;
    return !store_warning(files).empty();
  };
  EXPECT_TRUE(warns("b2", "https://s3.eu.backblazeb2.com/chat"));
  EXPECT_TRUE(warns("s3", "https://chat-1.cos.ap-beijing.myqcloud.com"));
  EXPECT_FALSE(warns("cos", "https://chat-1.cos.ap-beijing.myqcloud.com"));
  EXPECT_FALSE(warns("oss", "https://files.example.com"));
  EXPECT_FALSE(warns("b2", ""));
}

using file_endpoints_test = test::http_fixture;

TEST_F(file_endpoints_test, applies_reloaded_bucket_and_limits) {
  constexpr std::string_view body
    = R"({"login_uid":"ann","channel_id":"g","channel_type":2,"size":9})";
  EXPECT_EQ(post("/file/upload", body).status, 403U);
  using jindou::test::edit;
  edit(options.config)->files.bucket_url = "http://b.invalid/c";
  edit(options.config)->files.region = "r";
  edit(options.config)->files.access_key_id = "id";
  edit(options.config)->files.secret_access_key = "s";
  edit(options.config)->files.store = "cos";
  edit(options.config)->files.daily_bytes_max = 70;
  edit(options.config)->files.daily_uploads_max = 5;
  const auto signed_upload = post("/file/upload", body).body;
  for (const auto* x : {"http://b.invalid/c/", "Credential=id%2F", "%2Fr%2Fs3",
                        "x-cos-forbid-overwrite"})
    EXPECT_NE(signed_upload.find(x), std::string::npos) << signed_upload;
  edit(options.config)->files.bytes_max = 8;
  EXPECT_EQ(post("/file/upload", body).status, 413U);
  ASSERT_EQ(idle_node_.proposals.size(), 2U); // The second one is the hold.
  EXPECT_EQ(std::get<command::upload_charge>(idle_node_.proposals[0].second),
            (command::upload_charge{"ann", 9, 70, 5}));
}

TEST_F(file_endpoints_test, signs_no_upload_that_it_could_not_count) {
  jindou::test::edit(options.config)->files.bucket_url = "http://b.invalid";
  idle_node_.proposal_error = errc::needs_upgrade;
  const auto res
    = post("/file/upload",
           R"({"login_uid":"ann","channel_id":"g","channel_type":2,"size":9})");
  EXPECT_EQ(res.status, 503U);
  EXPECT_NE(res.body.find("upgrade finalize"), std::string::npos);
  EXPECT_NE(res.body.find(R"("code":"needs_upgrade")"), std::string::npos);
}

TEST_F(file_endpoints_test, counts_a_forwarded_file_as_an_empty_upload) {
  jindou::test::edit(options.config)->files.bucket_url = "http://b.invalid";
  const auto body = R"({"login_uid":"ann","channel_id":"g","channel_type":2,)"
                    R"("from_channel_id":"team","from_channel_type":2,"key":")"
                    + key_in_team("image/png") + "\"}";
  EXPECT_EQ(post("/file/forward", body).status, 200U);
  ASSERT_EQ(idle_node_.proposals.size(), 2U);
  EXPECT_EQ(
    std::get<command::upload_charge>(idle_node_.proposals[0].second).bytes, 0U);
  idle_node_.proposal_error = errc::too_large;
  EXPECT_EQ(post("/file/forward", body).status, 409U);
}

} // namespace

} // namespace jindou::actors::http
