#include "storage/backup/offsite/format/settings.hpp"
#include "storage/backup/offsite/format/user_files.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>

namespace jindou::storage::offsite {
namespace {

TEST(offsite_names_test, the_released_names_stay_the_same) {
  const run_id run{"0f", 0xa, 0xb, 0xc};
  const std::pair<object_kind, std::string> all[]{
    {log_part{1, 2, 3, 4, 5, {6, 7}, 8, 9}, "log-1-2-3-4-5-6-7-8-9"},
    {base_head{1, 2, 3, 4, 5, 6, 7, {8, 9}, 1}, "base-1-2-3-4-5-6-7-8-9-1"},
    {base_piece{UINT64_MAX, 2, 1}, "piece-ffffffffffffffff-2-1"},
    {check_mark{1}, "checked-1"},
    {settings_copy{}, "settings"}};
  for (const auto& [kind, end] : all) {
    const auto name = "history/0f/a-b-c/d-" + end;
    EXPECT_EQ(name_of(run, 0xd, kind), name);
    EXPECT_EQ(parse_object_name(name)->kind.index(), kind.index());
    EXPECT_NE(parse_object_name(name + ".new")->as<object_draft>(), nullptr);
    EXPECT_FALSE(parse_object_name(name + "-1"));
  }
  for (const auto* name :
       {"", "history/", "history/../a-b-c/d-settings", "history/0f/notes.txt",
        "history/0f/a-b-c/d-later", "files/0f/a-b-c/d-settings"})
    EXPECT_FALSE(parse_object_name(name)) << name;
  archive in{nullptr, {std::string(32, 'k'), {}}, {}, {}};
  EXPECT_EQ(in.key_id(), 0x35bc6e63U);
  EXPECT_EQ(user_files(in, "0f").id_of("a/b/c"), 0xf8dd3d40face81d0U);
}

TEST(offsite_settings_test, keeps_secrets_and_configuration_files_apart) {
  const jindou::test::temp_folder dir;
  for (const auto* name : {"data/a.secret", "data/tls/key.pem", "data/other",
                           "etc/key.pem", "etc/push/key.pem"})
    ASSERT_TRUE(append_to_file(dir / name, name));
  const auto packed
    = pack_settings({dir / "data",
                     {dir / "data/tls/key.pem", dir / "etc/key.pem",
                      dir / "etc/push/key.pem", dir / "etc/missing"}});
  ASSERT_TRUE(unpack_settings(packed, dir / "secrets", dir / "config"));
  EXPECT_EQ(*read_whole_file(dir / "secrets/secrets.txt", 99),
            "a.secret\ntls/key.pem\n");
  EXPECT_EQ(*read_whole_file(dir / "secrets/tls/key.pem", 99),
            "data/tls/key.pem");
  EXPECT_EQ(*read_whole_file(dir / "config/key.pem", 99), "etc/key.pem");
  EXPECT_EQ(
    std::distance(std::filesystem::directory_iterator{dir / "config"}, {}), 2);
  for (const auto* text :
       {"", "[]", R"({"configuration":{"../x":""},"secrets":{}})",
        R"({"configuration":{},"secrets":{"x":1}})"})
    EXPECT_FALSE(unpack_settings(text, dir / "a", dir / "b")) << text;
}

} // namespace
} // namespace jindou::storage::offsite
