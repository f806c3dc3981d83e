#include "apps/node/wiring/files/bucket_uploads.hpp"
#include "apps/node/wiring/files/upload_notes.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <map>
#include <memory>
#include <string>

namespace jindou::app {

namespace {

class upload_notes_test : public testing::Test {
protected:
  bool is_awaited(const std::string& key) const {
    return storage::read_awaited_uploads(journal).contains(key);
  }

  result<stored_file, std::string> look_in_bucket(const std::string& key) {
    ++requests;
    if (is_down)
      return std::string{"down"};
    return bucket[key];
  }

  void look_at(int second, bool is_last = false) {
    now = bucket_uploads::clock::time_point{std::chrono::seconds{second}};
    uploads.look(is_last);
  }

  test::temp_folder folder;
  std::string journal = storage::awaited_uploads_path(folder.path());
  std::shared_ptr<upload_notes> notes
    = std::make_shared<upload_notes>(folder.path());
  std::map<std::string, stored_file> bucket;
  bool is_down = false;
  int requests = 0;
  bucket_uploads::clock::time_point now;
  bucket_uploads uploads{
    notes, [this](const std::string& key) { return look_in_bucket(key); },
    [this] { return now; }};
};

} // namespace

TEST_F(upload_notes_test, keeps_a_short_journal_across_restarts) {
  notes->await("never", 5);
  for (int i = 0; i < 20'000; ++i) {
    notes->await(std::to_string(i), 1);
    notes->forget(std::to_string(i));
  }
  EXPECT_LT(std::filesystem::file_size(journal), 300'000U);
  EXPECT_EQ(upload_notes{folder.path()}.awaited_bytes(), 5U);
}

TEST_F(upload_notes_test, awaits_only_what_the_bucket_was_seen_to_lack) {
  for (const auto* key : {"there", "never", "short"})
    uploads.add(key, 3);
  bucket = {{"there", {true, 3}}, {"short", {true, 2}}};
  is_down = true;
  look_at(4);
  EXPECT_EQ(notes->awaited_bytes(), 0U);
  is_down = false;
  look_at(8);
  bucket.erase("there");
  look_at(100);
  EXPECT_FALSE(is_awaited("there")) << "its loss is a real one";
  EXPECT_TRUE(is_awaited("never") && is_awaited("short"));
}

TEST_F(upload_notes_test, finds_a_late_upload_with_few_requests) {
  uploads.add("late", 3);
  for (int second = 1; second < 1'000; ++second)
    look_at(second);
  EXPECT_EQ(requests, 10);
  bucket["late"] = {true, 3};
  look_at(1'000, true);
  EXPECT_FALSE(is_awaited("late"));
  EXPECT_TRUE(uploads.is_empty());
}

TEST_F(upload_notes_test, stops_looking_after_a_day) {
  uploads.add("never", 3);
  look_at(86'401);
  EXPECT_TRUE(uploads.is_empty() && is_awaited("never"));
}

} // namespace jindou::app
