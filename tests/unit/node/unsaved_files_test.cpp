#include "apps/node/backup/unsaved_files.hpp"

#include <gtest/gtest.h>

namespace jindou::app {

TEST(unsaved_files_test, counts_the_uploads_from_before_the_start) {
  EXPECT_EQ((unsaved_files{.uploaded = 5, .known = 100, .saved = 70}.bytes()),
            30U);
}

TEST(unsaved_files_test, counts_new_uploads_although_more_was_deleted) {
  EXPECT_EQ((unsaved_files{.uploaded = 5, .known = 10, .saved = 70}.bytes()),
            5U);
}

TEST(unsaved_files_test, counts_from_the_last_backup_with_what_did_not_fit) {
  const unsaved_files::measured last{.left_out = 7, .uploaded = 40};
  EXPECT_EQ((unsaved_files{45, 1'000, 0, last}.bytes()), 12U);
  // The backup began after the caller had read the counter.
  EXPECT_EQ((unsaved_files{30, 1'000, 0, last}.bytes()), 7U);
}

} // namespace jindou::app
