#include "actors/chat/files/api/bucket_check.hpp"

#include <gtest/gtest.h>

#include <algorithm>

// tests/e2e/api/file_stores.test.mjs has the other steps of the check.

namespace jindou::actors::http {

namespace {

/// A bucket with the name "chat" that checks no signature.
struct copying_store {
  /// The part of `bucket_url` before the keys of the store.
  std::string root = "https://s3.example/chat/";
  std::string bucket_url = "https://s3.example/chat";
  bool obeys = true;
  /// The status for a source that does not exist.
  long missing_source_status = 403;
  /// Unless it is 200, each upload with a source gets this status.
  long copy_status = 200;
  std::map<std::string, std::string> objects = {};

  bucket_response serve(const bucket_probe& x) {
    const auto name
      = "/chat/" + x.url.substr(0, x.url.find('?')).substr(root.size());
    if (x.method != "PUT")
      return objects.contains(name) ? bucket_response{200, {}, objects[name]}
                                    : bucket_response{404};
    const auto source = std::ranges::find(x.headers, "x-amz-copy-source",
                                          &header_list::value_type::first);
    if (source == x.headers.end() || !obeys) {
      objects[name] = x.body;
      return {200};
    }
    if (copy_status != 200 || !x.body.empty())
      return {x.body.empty() ? copy_status : 400};
    if (!objects.contains(source->second))
      return {missing_source_status};
    objects[name] = objects[source->second];
    return {200};
  }
};

/// Returns the finding of the step that tries a copy, after its grade.
std::string copy_finding_of(copying_store store) {
  option_values options;
  options.files.bucket_url = store.bucket_url;
  const auto send = [&](const bucket_probe& x) { return store.serve(x); };
  constexpr std::string_view step = "upload that copies a file: ";
  for (const auto& x :
       check_bucket(options, 0, as_bytes("0123456789abcdef"), send))
    if (x.text.starts_with(step))
      return (x.is == bucket_finding::grade::wrong ? "WRONG " : "ok ")
             + x.text.substr(step.size());
  return "no finding";
}

constexpr std::string_view obeyed_copy_finding
  = "WRONG the store obeys an unsigned x-amz-copy-source";

TEST(bucket_check_test, reports_a_store_that_obeys_an_unsigned_copy_source) {
  const std::string in_path = "https://s3.example/chat";
  const std::string in_host = "https://chat.s3.example";
  for (const auto& root : {in_path, in_host})
    for (const auto* folder : {"", "/a/b"})
      for (const long status : {400, 403, 404}) {
        const auto text = copy_finding_of({.root = root + '/',
                                           .bucket_url = root + folder,
                                           .missing_source_status = status});
        EXPECT_TRUE(text.starts_with(obeyed_copy_finding))
          << root << folder << ' ' << status << ": " << text;
      }
}

TEST(bucket_check_test, accepts_a_store_that_ignores_or_rejects_a_copy_source) {
  EXPECT_EQ(copy_finding_of({.obeys = false}),
            "ok x-amz-copy-source has no effect");
  EXPECT_EQ(copy_finding_of({.copy_status = 403}), "ok rejected with 403");
  EXPECT_EQ(copy_finding_of({.copy_status = 400}), "ok rejected with 400");
}

TEST(bucket_check_test, does_not_take_a_failed_copy_for_a_rejection) {
  EXPECT_TRUE(
    copy_finding_of({.copy_status = 500}).starts_with("WRONG status 500"));
  EXPECT_TRUE(
    copy_finding_of({.copy_status = 0}).starts_with("WRONG no response"));
}

} // namespace

} // namespace jindou::actors::http
