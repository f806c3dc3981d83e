#include "messages/system/files.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <string>
#include <unistd.h>
#include <vector>

namespace jindou {

namespace {

/// What `fsync` has got, and the `errno` of each call. 0 is a success.
struct sync_script {
  std::vector<std::string> paths;
  std::vector<int> errors;
};

sync_script& scripted_syncs() {
  static sync_script res;
  return res;
}

class replace_file_test : public testing::Test {
protected:
  replace_file_test() {
    std::ofstream{path} << "old";
    scripted_syncs() = {};
  }

  std::string content() const {
    std::string res;
    std::ifstream{path} >> res;
    return res;
  }

  test::temp_folder temp;
  std::string folder = std::filesystem::canonical(temp.path());
  std::string path = folder + "/a";
  std::string draft = draft_of_file(path);
};

} // namespace

/// It replaces the call of the C library in this test program.
extern "C" int fsync(int fd) {
  auto& [paths, errors] = scripted_syncs();
  paths.push_back(
    std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(fd)));
  errno = paths.size() <= errors.size() ? errors[paths.size() - 1] : 0;
  return errno == 0 ? 0 : -1;
}

TEST_F(replace_file_test, syncs_the_draft_and_then_the_folder) {
  ASSERT_TRUE(replace_file(path, "new"));
  EXPECT_EQ(scripted_syncs().paths, (std::vector{draft, folder}));
  EXPECT_EQ(content(), "new");
  EXPECT_EQ(std::filesystem::status(path).permissions(),
            std::filesystem::perms{0600});
}

TEST_F(replace_file_test, leaves_the_old_file_and_no_draft_after_a_failure) {
  scripted_syncs().errors = {ENOSPC};
  const auto done = replace_file(path, "new");
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error(), std::errc::no_space_on_device);
  EXPECT_EQ(content(), "old");
  EXPECT_FALSE(std::filesystem::exists(draft));
}

TEST_F(replace_file_test, fails_with_the_folder_unless_it_cannot_be_synced) {
  scripted_syncs().errors = {0, EIO, 0, EINVAL};
  EXPECT_FALSE(replace_file(path, "new"));
  EXPECT_TRUE(replace_file(path, "new"));
}

TEST_F(replace_file_test, does_not_write_through_a_link_in_place_of_the_draft) {
  const auto other = folder + "/other";
  std::filesystem::create_symlink(other, draft);
  EXPECT_TRUE(replace_file(path, "new"));
  EXPECT_EQ(content(), "new");
  EXPECT_FALSE(std::filesystem::exists(other));
}

TEST(decoded_text_test, reads_each_byte_order_mark) {
  using namespace std::string_view_literals;
  for (const auto x : {"a安😀"sv, "\xef\xbb\xbf\x61安😀"sv,
                       "\xff\xfe\x61\0\x89\x5b\x3d\xd8\0\xde"sv,
                       "\xfe\xff\0\x61\x5b\x89\xd8\x3d\xde\0"sv})
    EXPECT_EQ(decoded_text(x), "a安😀");
  EXPECT_EQ(decoded_text("\xff\xfe"), "");
}

TEST(decoded_text_test, returns_no_part_of_a_broken_text) {
  using namespace std::string_view_literals;
  for (const auto x :
       {"\xff\xfe\x61\0\x62"sv, "\xff\xfe\x3d\xd8\x61\0"sv, "caf\xe9"sv})
    EXPECT_EQ(decoded_text(x), x);
}

} // namespace jindou
