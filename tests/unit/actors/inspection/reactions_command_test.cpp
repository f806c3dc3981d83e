#include "actors/inspection/stored/social_commands.hpp"
#include "messages/tables/feature_rows.hpp"
#include "tests/support/call_runner.hpp"
#include "tests/unit/actors/http/fake_node.hpp"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

namespace jindou::actors::inspection {
namespace {

/// A group in which the reaction with the number N is one to the message N.
class reactions_command_test : public testing::Test {
protected:
  using seqs = std::vector<std::string>;

  reactions_command_test() {
    node.intercept = [this](look_up& x) {
      return std::visit([this](auto& query) { return this->play(query); },
                        x.what);
    };
    node_parts parts;
    parts.port = &node;
    add_reactions_command(commands, parts);
  }

  void has(std::uint32_t count, const std::vector<std::uint32_t>& of_ann) {
    for (std::uint32_t i = 1; i <= count; ++i)
      uids[i] = "ben";
    for (const auto i : of_ann)
      uids[i] = "ann";
  }

  bool play(fetch_reaction_feed& x) {
    reaction_page res;
    res.latest = uids.rbegin()->first;
    for (auto i = uids.upper_bound(x.after);
         i != uids.end() && res.rows.size() < x.limit; ++i)
      res.rows.push_back(
        {team, i->first, false, i->second, 0, "", i->first, i->first});
    looked_up += res.rows.size();
    x.answer->answer(res);
    return true;
  }

  bool play(fetch_rows& x) {
    std::vector<keyed::row_values> res;
    const auto after = std::get<std::int64_t>(x.range.start.back());
    for (auto i = uids.upper_bound(static_cast<std::uint32_t>(after));
         i != uids.end() && res.size() < x.limit; ++i)
      res.push_back(keyed::values_of(
        keyed::reaction_feed_row{team, i->first, i->first, false, i->second}));
    x.answer->answer(res);
    return true;
  }

  static bool play(fetch_reader_ranges& x) {
    x.answer->answer(std::vector<reader_range>(1));
    return true;
  }

  static bool play(auto& /*query*/) {
    return false;
  }

  waiting<table> respond(jindou::test::call_runner& loop) const {
    request asked;
    asked.arguments = {"team/2", "ann"};
    asked.limit = 50;
    asked.loop = loop.gate();
    const auto replies = loop.call().expect<table>();
    commands.find("reactions")->run(asked, replies.reply());
    co_return *co_await replies.one();
  }

  /// Returns the messages in the rows, and then the fact `complete`.
  seqs reactions_of_ann() {
    jindou::test::call_runner loop{node};
    const auto found = loop.run(respond(loop));
    seqs res;
    for (const auto& row : found.rows)
      res.push_back(row.at(2));
    for (const auto& x : found.facts)
      if (x.name == "complete")
        res.push_back(x.text);
    return res;
  }

  channel_key team{channel_type::group, "team"};
  std::map<std::uint32_t, std::string> uids;
  std::size_t looked_up = 0;
  http::test::fake_node node;
  registry commands;
};

TEST_F(reactions_command_test, looks_up_only_the_steps_that_have_the_user) {
  has(4'000, {1, 2'000, 2'001, 3'500, 4'000});
  uids.erase(uids.find(3'000), uids.find(3'400)); // Changes leave such gaps.
  EXPECT_EQ(reactions_of_ann(),
            (seqs{"4000", "3500", "2001", "2000", "1", "yes"}));
  EXPECT_LE(looked_up, 1 + (4 * 100U));
}

TEST_F(reactions_command_test, covers_the_last_5_000_changes) {
  has(6'000, {1'000, 1'001});
  EXPECT_EQ(reactions_of_ann(), (seqs{"1001", "no"}));
}

} // namespace
} // namespace jindou::actors::inspection
