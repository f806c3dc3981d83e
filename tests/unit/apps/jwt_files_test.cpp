#include "apps/node/back_end/jwt_files.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>

namespace jindou {

namespace {

class jwt_files_test : public testing::Test {
protected:
  std::vector<std::string> warnings_for(const std::string& text) const {
    std::ofstream{path} << text;
    return app::jwt_secret_warnings(path);
  }

  test::temp_folder folder;
  const std::string path = folder / "jwt.secret";
  const std::string secret = std::string(32, 'q');
};

} // namespace

TEST_F(jwt_files_test, warns_of_a_comment_after_a_secret_and_quotes_nothing) {
  for (const auto* comment : {" # xyz", "\t#xyz", " ; xyz", "  // xyz"}) {
    const auto all = warnings_for(secret + "\n\n" + secret + comment + "\r\n");
    ASSERT_EQ(all.size(), 1U) << comment;
    EXPECT_TRUE(all[0].starts_with("jwt.secret-file: line 3 ")) << all[0];
    EXPECT_EQ(all[0].find("qq"), std::string::npos);
    EXPECT_EQ(all[0].find("xyz"), std::string::npos);
  }
}

TEST_F(jwt_files_test, keeps_the_comment_as_a_part_of_the_secret) {
  ASSERT_EQ(warnings_for(secret + " # old\n").size(), 1U);
  option_sections::jwt options;
  options.secret_file = path;
  const auto keys
    = app::read_jwt_files(options).secrets.value_or(actors::jwt::key_list{});
  ASSERT_EQ(keys.size(), 1U);
  EXPECT_EQ(keys[0].material, secret + " # old");
}

TEST_F(jwt_files_test, does_not_warn_of_passwords_and_literal_lines) {
  for (const auto& line : {secret + "#a;b//c", secret + " and more words",
                           "literal: " + secret + " # a", " # " + secret})
    EXPECT_TRUE(warnings_for(line).empty()) << line;
  EXPECT_TRUE(app::jwt_secret_warnings(folder / "missing").empty());
}

} // namespace jindou
