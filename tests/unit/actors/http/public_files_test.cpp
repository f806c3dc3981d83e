#include "actors/http/api/client/public_files.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <unistd.h>

namespace jindou::actors::http {

namespace {

std::string entity_tag_of(const public_file& script) {
  const auto lines = script.respond("", "").header_lines;
  const auto at = lines.find("ETag: ") + 6;
  return lines.substr(at, lines.find('\r', at) - at);
}

} // namespace

TEST(public_files_test, compresses_only_for_a_client_that_accepts_gzip) {
  const public_file script{"text/css", "plain", "packed"};
  for (const auto* x : {"gzip", "br, GZIP", "gzip;q=0.5", "gzip ; q=1, br"})
    EXPECT_EQ(script.respond(x, "").body, "packed") << x;
  for (const auto* x : {"", "br", "gzip;q=0", "gzip;q=0.00, br", "notgzip"})
    EXPECT_EQ(script.respond(x, "").body, "plain") << x;
}

TEST(public_files_test, serves_the_plain_script_without_a_compressed_copy) {
  const auto res = public_file{"text/css", "plain", ""}.respond("gzip", "");
  EXPECT_EQ(res.body, "plain");
  EXPECT_EQ(res.header_lines.find("Content-Encoding"), std::string::npos);
}

TEST(public_files_test, confirms_only_a_copy_of_the_same_script) {
  const public_file script{"text/css", "new", "packed"};
  const auto older = entity_tag_of({"text/css", "old", "packed"});
  EXPECT_EQ(script.respond("gzip", older).status, 200U);
  const auto res = script.respond("gzip", older + ", " + entity_tag_of(script));
  EXPECT_EQ(res.status, 304U);
  EXPECT_EQ(res.body, "");
}

TEST(public_files_test, finds_no_script_in_a_missing_folder) {
  EXPECT_TRUE(read_public_files("").empty());
  EXPECT_TRUE(read_public_files("/no/such/folder").empty());
}

TEST(public_files_test, names_the_files_of_the_subfolder_by_their_path) {
  const auto folder = std::filesystem::path{testing::TempDir()}
                      / ("jindou_public_" + std::to_string(getpid()));
  std::filesystem::create_directories(folder / "client/parts");
  for (const auto* x : {"app.js", "client/embed.html", "client/secret.conf",
                        "client/parts/a.js", "client/parts/a.js.gz"})
    std::ofstream{folder / x} << x;
  const auto files = read_public_files(folder);
  std::filesystem::remove_all(folder);
  ASSERT_EQ(files.size(), 2U);
  EXPECT_TRUE(files.at("/embed").is_page());
  EXPECT_EQ(files.at("/parts/a.js").respond("gzip", "").body,
            "client/parts/a.js.gz");
}

} // namespace jindou::actors::http
