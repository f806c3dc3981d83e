#include "configs/src/command_line.hpp"
#include "configs/src/defaults/throw_away.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <utility>
#include <vector>

namespace jindou::configs {

namespace {

auto parse_throw_away(std::vector<std::string> flags,
                      environment variables = {}) {
  flags.emplace_back("--throw-away");
  return parse(flags, {}, std::move(variables),
               [] { return throw_away_place{"/scratch/node", 4'000}; });
}

} // namespace

TEST(throw_away_test, has_the_public_defaults_without_backups_and_rates) {
  const auto x = std::get<options>(parse_throw_away({}));
  EXPECT_TRUE(x.is_throw_away);
  EXPECT_EQ(x.node.public_url, "http://127.0.0.1:4000");
  EXPECT_EQ(x.client_api.addr, "127.0.0.1:4000");
  EXPECT_EQ(x.jwt.secret_file, "/scratch/node/jwt.secret");
  EXPECT_TRUE(x.moderation.on);
  EXPECT_EQ(x.backup.dir, "");
  EXPECT_EQ(x.storage.reserve_bytes, 0U);
  EXPECT_EQ(x.rates.user_per_second, 0U);
  EXPECT_EQ(x.warnings, std::vector<std::string>{});
}

TEST(throw_away_test, takes_further_flags_and_ignores_the_environment) {
  const auto x = std::get<options>(parse_throw_away(
    {"--rates.user-per-second=2", "--node.data-dir=/own",
     "--client-api.addr=127.0.0.1:7000"},
    {{"JINDOU_WEBHOOK_HTTP_ADDR", "https://shop.example.com/hook"},
     {"JINDOU_CONFIG_FILE", "/missing.conf"}}));
  EXPECT_EQ(x.rates.user_per_second, 2U);
  EXPECT_EQ(x.webhook.secret_file, "/own/webhook.secret");
  EXPECT_EQ(x.node.public_url, "http://127.0.0.1:7000");
  EXPECT_EQ(x.webhook.http_addr, "");
}

TEST(throw_away_test, takes_only_the_rules_of_a_file) {
  const test::temp_folder folder;
  std::ofstream{folder / "node.conf"}
    << "[client-api]\nclosed-on = true\ntenant-separator = \":\"\n"
       "tls-on = true\n[jwt]\niat-backdate = 5s\n[files]\nbytes-max = 7\n"
       "dir = \"/real/files\"\n[backup]\ndir = \"/real/backups\"\n";
  const auto x = std::get<options>(parse_throw_away(
    {"--config-file=" + folder / "node.conf", "--backup.dir=/own"}));
  EXPECT_TRUE(x.client_api.closed_on);
  EXPECT_EQ(x.client_api.tenant_separator, ":");
  EXPECT_EQ(x.files.bytes_max, 7U);
  EXPECT_EQ(x.files.dir, "files");
  EXPECT_EQ(x.backup.dir, "/own");
  ASSERT_EQ(x.warnings.size(), 1U);
  EXPECT_NE(x.warnings[0].find(": client-api.tls-on, files.dir, "
                               "jwt.iat-backdate, backup.dir."),
            std::string::npos)
    << x.warnings[0];
}

TEST(throw_away_test, takes_no_path_address_or_secret_of_a_file) {
  const test::temp_folder folder;
  const auto usual = std::get<options>(parse_throw_away({}));
  std::size_t count = 0;
  for (const auto& one : option_table()) {
    if (one.unit != "path" && one.unit != "URL" && one.unit != "secret"
        && !one.unit.ends_with(":port"))
      continue;
    ++count;
    std::ofstream{folder / "node.conf"} << '[' << one.section << "]\n"
                                        << one.name << " = \"/real\"\n";
    const auto x = std::get<options>(
      parse_throw_away({"--config-file=" + folder / "node.conf"}));
    EXPECT_TRUE(static_cast<const option_values&>(x) == usual)
      << full_name(one);
  }
  EXPECT_GT(count, 50U);
}

TEST(throw_away_test, rejects_what_other_machines_can_reach_and_commands) {
  for (const auto* flag :
       {"--gateway.tcp-addr=0.0.0.0:0", "--gateway.ws-addr=[::]:0",
        "--http.addr=192.0.2.1:0", "--client-api.addr=0.0.0.0:5002",
        "--monitor.addr=0.0.0.0:0", "--console.moderator-addr=0.0.0.0:0",
        "--node.public-url=https://chat.example.com", "--shrink",
        "--wukongim"}) {
    const auto parsed = parse_throw_away({flag});
    const auto* end = std::get_if<ending>(&parsed);
    ASSERT_NE(end, nullptr) << flag;
    EXPECT_EQ(end->code, exit_usage) << flag;
    EXPECT_NE(end->text.find("--throw-away"), std::string::npos) << end->text;
  }
}

} // namespace jindou::configs
