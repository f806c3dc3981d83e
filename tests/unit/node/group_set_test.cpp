// Tests /channel/set with the real planner and the real rules of the replicas.

#include "actors/node_api/repair_pass.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/catalog/feature_tables.hpp"
#include "tests/support/call_runner.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"
#include "tests/unit/node/two_step_port.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstddef>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace jindou::test {

namespace {

class group_set_test : public actors::http::test::http_fixture {
protected:
  using json = nlohmann::json;
  using uid_list = std::vector<std::string>;

  group_set_test() {
    options.port = &node;
    node.reset();
  }

  ~group_set_test() override {
    listener = nullptr;
  }

  json call(const std::string& path, json fields = json::object()) {
    fields["channel_id"] = ticket.id;
    fields["channel_type"] = ticket.type;
    return json::parse(post(path, fields.dump()).body);
  }

  json set(const json& fields) {
    return call("/channel/set", fields);
  }

  /// The ticket waits, and has one message that both observers have read.
  void begin() {
    node.reset();
    command::append_message x;
    x.channel_type = ticket.type;
    x.channel_id = ticket.id;
    x.message_id = 1;
    node.apply(x);
    set({{"members", {"rita"}}, {"observers", team}, {"notes", team}});
    run_repairs();
  }

  json assignment(const std::string& agent) const {
    return {{"members", uid_list{"rita", agent}},
            {"observers", team},
            {"labels", {agent}},
            {"unread", 1}};
  }

  void run_repairs() {
    for (int i = 0; i < 3; ++i) {
      auto work = runner.call();
      actors::repair_pass pass{1, node.replica().mark().applied};
      while (!pass.ended() && runner.run(pass.step(work)))
        continue;
    }
  }

  template <class Row>
  std::vector<Row> rows() {
    return *node.replica().rows().list(keyed::rows_with<Row>());
  }

  /// Returns the users who have the chat unread, and those with announcements.
  std::string alerted() {
    std::string res;
    for (const auto& x : rows<storage::conversation_row>())
      if (x.channel == ticket && x.read_to == 0)
        res += x.uid + ' ';
    res += '|';
    for (const auto& x : rows<keyed::announcement_row>())
      res += ' ' + x.what.uid;
    return res;
  }

  uid_list readers_of_notes() {
    const fetch_channel query{notes_channel_of(ticket), {}};
    return storage::view_of(query, node.replica())->subscribers;
  }

  json random_request() {
    const auto some = [this] {
      uid_list res;
      for (const auto* uid : {"a", "b", "c", "d", "e"})
        if (dice() % 5 < 2)
          res.emplace_back(uid);
      return res;
    };
    auto res = json::object();
    for (const auto* list : {"members", "admins", "observers", "notes"})
      if (dice() % 2 == 0)
        res[list] = some();
    for (const auto* flag :
         {"frozen", "read_only", "open", "members_leave", "alert_observers",
          "unread", "final_messages", "public_read", "public_write",
          "readers_react", "slow_seconds", "send_ban"})
      if (dice() % 3 == 0)
        res[flag] = dice() % 2;
    if (const auto owners = some(); dice() % 3 == 0)
      res["owner"] = owners.empty() ? "" : owners.back();
    if (dice() % 3 == 0)
      res.update({{"labels", some()}, {"name", std::to_string(dice() % 2)}});
    return res;
  }

  /// Returns users whose roles are too many for one entry.
  static uid_list padding() {
    uid_list res;
    for (int i = 0; i < 21; ++i)
      res.push_back("pad" + std::to_string(i));
    return res;
  }

  static json without_version(json group) {
    group.erase("version");
    return group;
  }

  two_step_port node;
  test::call_runner runner{node};
  std::mt19937 dice{130};
  const channel_key ticket{channel_type::group, "ticket"};
  const uid_list team{"mara", "omar"};
};

} // namespace

TEST_F(group_set_test, gives_the_same_group_at_once_and_in_steps) {
  std::vector<json> requests(300);
  std::ranges::generate(requests, [this] { return random_request(); });
  std::vector<json> groups;
  for (const auto& x : requests) {
    const auto got = set(x);
    groups.push_back(call("/channel/describe"));
    ASSERT_EQ(got.at("group"), groups.back()) << x;
    ASSERT_EQ(got["atomic"], 1) << x;
    const auto applied = node.replica().mark().applied;
    ASSERT_EQ(set(x)["changed"], 0) << x;
    ASSERT_EQ(node.replica().mark().applied, applied) << x;
  }
  node.reset();
  for (std::size_t i = 0; i < 100; ++i) {
    auto large = requests[i];
    large["admins"] = padding();
    for (const auto& uid : groups[i].at("admins"))
      large["admins"].push_back(uid);
    EXPECT_EQ(set(large)["atomic"], 0);
    call("/channel/subscriber_remove",
         {{"channel_type", ticket.type}, {"subscribers", padding()}});
    ASSERT_EQ(without_version(call("/channel/describe")),
              without_version(groups[i]))
      << requests[i];
  }
}

TEST_F(group_set_test, returns_the_successor_unless_the_request_has_an_owner) {
  set({{"members", {"ann"}},
       {"admins", {"ben"}},
       {"owner", "cat"},
       {"succession", 1}});
  const auto got = set({{"members", uid_list{"ann", "ben"}}})["group"];
  EXPECT_EQ(got["owner"], "ben");
  EXPECT_EQ(got, call("/channel/describe"));
  set({{"members", {"ann"}}, {"owner", "dan"}});
  EXPECT_EQ(call("/channel/describe")["owner"], "dan");
  EXPECT_TRUE(rows<keyed::successor_row>().empty());
}

TEST_F(group_set_test, leaves_all_or_nothing_and_one_alert_after_a_crash) {
  auto is_complete = false;
  for (int writes = 0; !is_complete && writes < 20; ++writes) {
    SCOPED_TRACE(writes);
    begin();
    const auto before = call("/channel/describe");
    node.stop_after(writes);
    is_complete = !set(assignment("mara")).contains("code");
    node.restart();
    run_repairs();
    const auto after = call("/channel/describe");
    EXPECT_EQ(after["version"] == before["version"], writes == 0);
    EXPECT_EQ(alerted(), writes == 0 ? "|" : "mara | mara");
    EXPECT_EQ(set(assignment("mara"))["changed"], writes == 0 ? 1 : 0);
    EXPECT_TRUE(rows<keyed::due_alert_row>().empty());
  }
  EXPECT_TRUE(is_complete);
}

TEST_F(group_set_test, gives_no_step_the_notes_that_neither_group_grants) {
  // Rita is a member before the change, and in the staff after it.
  const json swap{{"members", {"sam"}},
                  {"admins", padding()},
                  {"notes", uid_list{"mara", "rita"}}};
  auto is_complete = false;
  for (int writes = 0; !is_complete && writes < 60; ++writes) {
    begin();
    set({{"notes", uid_list{"mara", "sam"}}});
    node.stop_after(writes);
    is_complete = !set(swap).contains("code");
    node.restart();
    EXPECT_EQ(readers_of_notes(), uid_list{"mara"}) << writes;
  }
  EXPECT_TRUE(is_complete);
}

TEST_F(group_set_test, deletes_the_notes_of_former_staff_after_a_crash) {
  begin();
  node.stop_after(1);
  set({{"observers", {"mara"}}, {"notes", {"mara"}}});
  node.restart();
  run_repairs();
  for (const auto& x : rows<storage::conversation_row>())
    EXPECT_NE(x.uid, "omar") << x.channel.id;
}

TEST_F(group_set_test, marks_nothing_for_the_loser_of_a_race) {
  begin();
  auto request = assignment("mara");
  request["expected_version"] = call("/channel/describe")["version"];
  node.before_order = [this] { node.apply(command::labels_put{ticket, "x"}); };
  const auto lost = set(request);
  EXPECT_EQ(lost["code"], "version_conflict");
  EXPECT_EQ(lost["group"], call("/channel/describe"));
  run_repairs();
  EXPECT_EQ(alerted(), "|");
}

TEST_F(group_set_test, plans_again_after_another_change) {
  begin();
  node.before_order
    = [this] { node.apply(command::members_add{ticket, {}, false, {"omar"}}); };
  const auto got = set(assignment("mara"))["group"];
  EXPECT_EQ(got["members"], (uid_list{"mara", "rita"}));
  EXPECT_EQ(got, call("/channel/describe"));
}

TEST_F(group_set_test, gives_each_change_of_an_entry_its_own_event) {
  uid_list admins;
  for (char c = 'a'; c < 'a' + 20; ++c)
    admins.emplace_back(1, c);
  const json request{{"admins", admins},  {"name", "n"},    {"labels", {"x"}},
                     {"frozen", 1},       {"read_only", 1}, {"open", 1},
                     {"members_leave", 1}};
  EXPECT_EQ(set(request)["atomic"], 1);
  std::set<change_number> events;
  for (const auto& x : rows<keyed::channel_event_row>())
    events.insert(x.event);
  EXPECT_EQ(events.size(), 25U);
  EXPECT_LE(*events.rbegin(), last_change_of(node.replica().mark().applied));
}

TEST_F(group_set_test, changes_all_settings_or_none_after_a_crash) {
  const json all{{"final_messages", 1}, {"alert_observers", 1},
                 {"labels", {"x"}},     {"frozen", 1},
                 {"members_leave", 1},  {"read_only", 1},
                 {"public_read", 1},    {"slow_seconds", 9}};
  for (const int writes : {0, 1}) {
    begin();
    auto expected = call("/channel/describe");
    node.stop_after(writes);
    call("/channel/settings", all);
    node.restart();
    const auto after = call("/channel/describe");
    if (writes != 0)
      expected.update(all);
    expected["version"] = after["version"];
    EXPECT_EQ(after, expected);
  }
}

TEST_F(group_set_test, changes_no_setting_if_one_of_them_is_rejected) {
  EXPECT_EQ(call("/channel/settings", {{"public_read", 1}})["code"],
            "not_allowed");
  begin();
  node.apply(command::channel_disband{ticket});
  EXPECT_EQ(call("/channel/settings", {{"frozen", 1}, {"open", 1}})["code"],
            "not_allowed");
  EXPECT_EQ(call("/channel/describe")["frozen"], 0);
  call("/channel/settings", {{"frozen", 1}});
  EXPECT_EQ(call("/channel/describe")["frozen"], 1);
}

TEST_F(group_set_test, changes_the_flags_of_a_group_in_one_entry) {
  begin();
  const auto applied = node.replica().mark().applied;
  const auto got
    = call("/channel/flags", {{"ban", 1}, {"large", 0}, {"public_read", 1}});
  EXPECT_EQ(got["data"]["ban"], 1);
  EXPECT_EQ(got["data"]["public_read"], 1);
  EXPECT_EQ(node.replica().mark().applied, applied + 1);
}

TEST_F(group_set_test, bars_no_user_who_has_joined_also_in_a_large_change) {
  uid_list many;
  for (int i = 0; i < 1'001; ++i)
    many.push_back("u" + std::to_string(i));
  for (const auto& members : {uid_list{"cat"}, many}) {
    node.reset();
    set({{"members", {"ben"}}, {"open", 1}});
    node.apply(command::group_join{ticket, "ann"});
    EXPECT_EQ(set({{"members", members}})["atomic"], members != many ? 1 : 0);
    const auto back = node.apply(command::group_join{ticket, "ann"});
    EXPECT_EQ(back.changed, 1U);
    EXPECT_EQ(node.apply(command::group_join{ticket, "ben"}).error,
              errc::denied);
  }
}

TEST_F(group_set_test, rejects_an_entry_with_a_step_of_another_group) {
  begin();
  const auto before = call("/channel/describe");
  const command::labels_put own{ticket, "x"};
  const auto inner
    = *command::with_steps({ticket}, std::vector<command::any>{own});
  for (const auto& step : std::vector<command::any>{
         command::labels_put{notes_channel_of(ticket), "x"},
         command::user_put{"u", {}}, command::group_erase{ticket}, inner}) {
    const std::vector<command::any> steps{own, step};
    EXPECT_EQ(node.apply(*command::with_steps({ticket}, steps)).error,
              errc::invalid_argument);
  }
  EXPECT_EQ(call("/channel/describe"), before);
}

} // namespace jindou::test
