#include "messages/tables/feature_rows.hpp"
#include "storage/chat/files/file_reads.hpp"
#include "storage/chat/users/scans/user_records.hpp"
#include "tests/support/managed_files.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <array>
#include <string>
#include <vector>

// Tests how messages, profiles, reports and the sweeper change holds.

namespace jindou::test {

namespace {

struct file_rules_test : testing::Test, revision_world {
  using found = command::sweep_result;

  static constexpr auto day_ms = keyed::file_hold_row::upload_ms_max;

  file_rules_test() {
    raise_level();
    node.make.head().log_time = 10 * day_ms;
  }

  errc put(const keyed::hold_id& id, const char* by = "ann",
           bool is_tracked = true) {
    return run(command::hold_put{id, 5, user_hash_of(by), is_tracked, true})
      .error;
  }

  command::applied say(const char* from, const std::string& of,
                       std::string_view number = {}) {
    const auto list = of + ' ';
    auto x = message_with_files(a, from, list);
    x.message_id = node.make.head().index;
    x.client_msg_no = number;
    return run(x);
  }

  std::optional<keyed::file_hold_row> row(const keyed::hold_id& id) {
    return *node.replica().rows().find<keyed::file_hold_row>(
      id.key, id.holder.kind, id.holder.id);
  }

  /// Returns the phase, and the number of uses if there are any.
  std::string shown(const keyed::hold_id& id) {
    constexpr std::array names{"unsent", "used",   "released",
                               "dead",   "barred", "deleted"};
    const auto x = row(id);
    if (!x)
      return "none";
    return names.at(static_cast<std::size_t>(x->phase))
           + (x->is_live() && x->uses > 0 ? std::to_string(x->uses) : "");
  }

  std::uint32_t sweep(const keyed::hold_id& id, found result) {
    const auto version = row(id).value_or(keyed::file_hold_row{}).version;
    return run(command::holds_sweep{{{id, version, result}}}).changed;
  }

  std::size_t due(keyed::hold_phase phase, std::uint64_t until) {
    return storage::view_of(fetch_due_holds{1, phase, until, 9}, node.replica())
      ->size();
  }

  void set_logo(const channel_key& of, const std::string& logo) {
    EXPECT_EQ(run(command::profile_put{of, {}, {.logo = logo}}).error,
              errc::none);
  }

  const std::string key = picture_of("ann");
  const keyed::hold_id chat{key, keyed::file_holder::of_chat(a)};
};

} // namespace

TEST_F(file_rules_test, releases_a_hold_after_its_last_message) {
  put(chat);
  EXPECT_EQ(shown(chat), "unsent");
  say("ann", key, "1");
  EXPECT_TRUE(say("ann", key, "1").duplicate);
  say("ben", key);
  EXPECT_EQ(shown(chat), "used2");
  run(deletion({1}));
  run(deletion({1}));
  EXPECT_EQ(shown(chat), "used1");
  node.state_checkpoint();
  node.make.head().log_time += 7;
  run(deletion({2}));
  EXPECT_EQ(shown(chat), "released");
  EXPECT_EQ(due(keyed::hold_phase::released, (10 * day_ms) + 6), 0U);
  EXPECT_EQ(due(keyed::hold_phase::released, (10 * day_ms) + 7), 1U);
  EXPECT_EQ(due(keyed::hold_phase::unsent, INT64_MAX), 0U);
}

TEST_F(file_rules_test, counts_a_message_that_came_before_its_forward) {
  put({key, keyed::file_holder::of_chat({2, "b"})});
  for (const auto* uid : {"ann", "ben", "cat"})
    EXPECT_EQ(say(uid, key).error, errc::none);
  run(deletion({1}));
  EXPECT_EQ(shown(chat), "none");
  node.state_checkpoint();
  put(chat);
  EXPECT_EQ(shown(chat), "used2");
  run(deletion({2, 3}));
  EXPECT_EQ(shown(chat), "released");
  node.state_checkpoint();
  EXPECT_EQ(count("file_use") + count("unheld_uses"), 0);
}

TEST_F(file_rules_test, forgets_a_key_without_a_hold_with_its_message) {
  run(deletion({say("ann", key).seq}));
  node.state_checkpoint();
  EXPECT_EQ(count("file_use") + count("unheld_uses"), 0);
  put(chat);
  EXPECT_EQ(shown(chat), "unsent");
}

TEST_F(file_rules_test, counts_an_imported_message_once) {
  put(chat);
  const auto list = key + ' ';
  auto x = message_with_files(a, "ann", list);
  x.flags |= command::append_flags::imported;
  x.imported_seq = 1;
  x.message_id = 7;
  run(x);
  EXPECT_TRUE(run(x).duplicate);
  EXPECT_EQ(shown(chat), "used1");
  run(deletion({1}));
  EXPECT_EQ(shown(chat), "released");
}

TEST_F(file_rules_test, lets_the_back_end_revive_only_a_released_hold) {
  const auto list = key + ' ';
  auto post = message_with_files(a, "bot", list);
  post.flags |= command::append_flags::no_duplicate_check;
  const keyed::hold_id elsewhere{key, keyed::file_holder::of_chat({2, "b"})};
  for (const auto& id : {chat, elsewhere}) {
    put(id);
    sweep(id, found::unused);
  }
  run(post);
  EXPECT_EQ(shown(chat) + shown(elsewhere), "used1released");
  run(deletion({1}));
  sweep(chat, found::expired);
  run(post);
  EXPECT_EQ(shown(chat), "dead");
  put(chat);
  run(command::holds_revoke{{chat}});
  run(post);
  EXPECT_EQ(shown(chat), "released");
}

TEST_F(file_rules_test, takes_a_message_with_once_for_one_of_the_back_end) {
  const auto list = key + ' ';
  auto post = message_with_files(a, "bot", list);
  post.flags |= command::append_flags::once;
  post.client_msg_no = "n";
  put(chat);
  sweep(chat, found::unused);
  run(post);
  EXPECT_TRUE(run(post).duplicate);
  EXPECT_EQ(shown(chat), "used1");
  run(*edit_of(a, at(1), {"new", 0, "r"}));
  run(*edit_of(a, at(1), {"by the user", 1, "s", {}, list, false}));
  EXPECT_EQ(shown(chat), "released");
}

TEST_F(file_rules_test, lets_an_edit_revive_by_the_rights_of_its_editor) {
  const auto none = std::string{};
  auto post = message_with_files(a, "cat", none);
  post.flags |= command::append_flags::no_duplicate_check;
  run(post);
  run(post);
  put(chat);
  sweep(chat, found::unused);
  const auto list = key + ' ';
  run(*edit_of(a, at(1), {"new", 0, "r", {}, list, false}));
  EXPECT_EQ(shown(chat), "released");
  run(*edit_of(a, at(2), {"new", 0, "r", {}, list, true}));
  EXPECT_EQ(shown(chat), "used2");
}

TEST_F(file_rules_test, recounts_no_message_that_has_changed_or_ended) {
  put(chat);
  const auto chan_no = say("ann", "").chan_no;
  say("ann", "");
  say("ann", "");
  run(deletion({1}));
  run(*edit_of(a, at(2), {"new", 0, "r"}));
  const auto recount = [&](message_seq seq) {
    run(command::uses_recount{chan_no, seq, 0, {}, true, key + ' '});
  };
  for (const message_seq seq : {0, 1, 2, 4})
    recount(seq);
  EXPECT_EQ(shown(chat), "unsent");
  recount(3);
  recount(3);
  EXPECT_EQ(shown(chat), "used1");
}

TEST_F(file_rules_test, never_releases_an_untracked_hold) {
  put(chat);
  say("ann", key);
  put(chat, "ben", false);
  put(chat);
  say("ann", key);
  run(deletion({1, 2}));
  EXPECT_EQ(shown(chat), "used");
  EXPECT_EQ(sweep(chat, found::unused), 0U);
}

TEST_F(file_rules_test, keeps_a_file_that_is_forwarded_during_a_recall) {
  put(chat);
  say("ann", key);
  put(chat, "ben");
  run(deletion({1}));
  say("ben", key);
  EXPECT_EQ(shown(chat), "used1");
}

TEST_F(file_rules_test, lets_only_the_user_who_brought_a_file_revive_it) {
  put(chat, "ben");
  sweep(chat, found::unused);
  say("cat", key);
  EXPECT_EQ(shown(chat), "released");
  run(deletion({1}));
  for (const auto* uid : {"ann", "ben"}) {
    run(deletion({say(uid, key).seq}));
    EXPECT_EQ(row(chat).value().version, node.make.head().index) << uid;
  }
  sweep(chat, found::expired);
  say("ann", key);
  EXPECT_EQ(shown(chat), "dead");
  put(chat, "cat");
  EXPECT_EQ(shown(chat), "used1");
}

TEST_F(file_rules_test, follows_the_keys_of_an_edit) {
  const keyed::hold_id other{picture_of("ann", 1), chat.holder};
  const auto change = [this](const std::string& list) {
    const auto x = at(1);
    const auto id = std::to_string(x.version);
    run(*edit_of(a, x, {"new", x.version, id, {}, list}));
  };
  put(chat);
  put(other);
  say("ann", key);
  change(key_list_of({other.key, key}));
  EXPECT_EQ(shown(chat) + shown(other), "used1used1");
  change(key_list_of({other.key}));
  EXPECT_EQ(shown(chat) + shown(other), "releasedused1");
  change("");
  EXPECT_EQ(shown(other), "released");
}

TEST_F(file_rules_test, ends_uses_when_retention_removes_or_expires_messages) {
  put(chat);
  const auto list = key + ' ';
  auto brief = message_with_files(a, "ann", list);
  brief.expire = 1;
  say("ann", key);
  say("ann", key);
  run(brief);
  hide("a", 1);
  EXPECT_EQ(shown(chat), "used3");
  remove();
  EXPECT_EQ(shown(chat), "used2");
  terms.expire = true;
  remove();
  EXPECT_EQ(shown(chat), "used1");
  hide("a");
  remove();
  EXPECT_EQ(shown(chat), "released");
  node.state_checkpoint();
  EXPECT_EQ(count("file_use"), 0);
}

TEST_F(file_rules_test, follows_the_logo_of_a_profile) {
  const channel_key ann{1, "ann"};
  const keyed::hold_id logo{key, keyed::file_holder::of_profile(ann)};
  set_logo(ann, key);
  EXPECT_EQ(shown(logo), "none");
  set_logo(ann, "");
  put(logo);
  set_logo(ann, key);
  run(command::profile_put{ann, {}, {.name = "Ann"}});
  EXPECT_EQ(shown(logo), "used1");
  set_logo(ann, "https://example.com/a.png");
  EXPECT_EQ(shown(logo), "released");
  set_logo(ann, key);
  EXPECT_EQ(shown(logo), "used1");
  run(keyed::drop_rows<keyed::profile_row>(ann));
  EXPECT_EQ(shown(logo), "released");
}

TEST_F(file_rules_test, holds_the_files_of_a_report_until_it_expires) {
  const std::string id(32, '1');
  const keyed::hold_id held{key, {keyed::holder_kind::report, id}};
  keyed::report_part_row part{.place = keyed::report_place::message,
                              .file_keys = key + ' '};
  command::report_put report{.id = id, .reporter = "ben", .parts = {part}};
  part.place = keyed::report_place::first_earlier;
  report.parts.push_back(part);
  put(held);
  run(report);
  run(command::report_close{id});
  EXPECT_EQ(shown(held), "used1");
  run(command::report_expire{id, UINT64_MAX});
  EXPECT_EQ(shown(held), "released");
}

TEST_F(file_rules_test, revives_no_revoked_hold) {
  put(chat, "ann", false);
  say("ann", key);
  EXPECT_EQ(run(command::holds_revoke{{chat}}).changed, 1U);
  EXPECT_EQ(run(command::holds_revoke{{chat}}).changed, 0U);
  say("ann", key);
  EXPECT_EQ(shown(chat), "released");
  sweep(chat, found::expired);
  sweep(chat, found::file_kept);
  run(deletion({1}));
  EXPECT_EQ(put(chat), errc::not_allowed);
  EXPECT_EQ(shown(chat), "barred");
  node.state_checkpoint();
  EXPECT_EQ(count("file_due"), 0);
}

TEST_F(file_rules_test, revokes_for_a_moderator_only_what_the_sender_brought) {
  const auto revoke = [this](const char* sender) {
    return run(command::holds_revoke{{chat}, false, user_hash_of(sender)})
      .changed;
  };
  put(chat, "ben");
  put(chat, "eve");
  EXPECT_EQ(revoke("eve"), 0U);
  EXPECT_EQ(revoke("ben"), 1U);
}

TEST_F(file_rules_test, erases_without_a_delay_but_keeps_the_logo_of_a_group) {
  const keyed::hold_id logo{key, keyed::file_holder::of_profile(a)};
  put(chat);
  put(logo);
  set_logo(a, key);
  run(deletion({say("ann", key).seq}));
  EXPECT_EQ(run(command::holds_revoke{{chat, logo}, true}).changed, 1U);
  EXPECT_EQ(shown(logo), "used1");
  EXPECT_EQ(due(keyed::hold_phase::released, 0), 1U);
}

TEST_F(file_rules_test, erases_a_picture_that_is_the_logo_of_another_group) {
  const channel_key other{2, "b"};
  const keyed::hold_id logo{key, keyed::file_holder::of_profile(other)};
  put(logo);
  set_logo(other, key);
  EXPECT_EQ(run(command::holds_revoke{{logo}, true}).changed, 1U);
  EXPECT_EQ(shown(logo), "released");
}

TEST_F(file_rules_test, sweeps_no_hold_that_has_changed_since) {
  put(chat);
  run(deletion({say("ann", key).seq}));
  const command::holds_sweep late{
    {{chat, row(chat).value().version, found::expired}}};
  run(deletion({say("ann", key).seq}));
  EXPECT_EQ(run(late).changed, 0U);
  for (auto other : {found::unused, found::file_kept, found::file_deleted})
    EXPECT_EQ(sweep(chat, other), 0U);
  EXPECT_EQ(shown(chat), "released");
}

TEST_F(file_rules_test, remembers_a_deleted_file_while_its_upload_can_arrive) {
  const keyed::hold_id old{picture_of("ann", 1), chat.holder};
  put(old);
  node.make.head().log_time += day_ms;
  put(chat);
  for (const auto& id : {old, chat})
    for (auto step : {found::unused, found::expired, found::postponed,
                      found::file_deleted_and_counted})
      EXPECT_EQ(sweep(id, step), 1U);
  EXPECT_EQ(shown(old) + shown(chat), "nonedeleted");
  EXPECT_EQ(due(keyed::hold_phase::deleted, 11 * day_ms), 1U);
  EXPECT_EQ(sweep(chat, found::file_deleted_and_counted), 0U);
  sweep(chat, found::file_deleted);
  node.state_checkpoint();
  EXPECT_EQ(count("file_hold") + count("file_due"), 0);
  EXPECT_EQ(count("file_totals WHERE files = 2 AND bytes = 10"), 2);
}

TEST_F(file_rules_test, exports_each_file_of_the_uploader_once) {
  for (const auto* uid : {"ann", "ben", "cat"})
    for (const std::uint64_t n : {0, 1})
      for (const auto* id : {"a", "b"})
        put({picture_of(uid, n), keyed::file_holder::of_chat({2, id})}, "ben");
  node.state_checkpoint();
  storage::scanned_store store{node.connect()};
  std::vector<std::string> keys;
  for (export_cursor at; at.part <= 1;) {
    storage::user_records page{at, 1, {}};
    storage::user_scan scan{store, 1, "ben", true};
    ASSERT_TRUE(page.step(scan));
    for (const auto& x : page.take())
      keys.push_back(std::get<exported_file>(x).key);
    at = page.cursor();
  }
  EXPECT_EQ(keys, (std::vector{picture_of("ben", 0), picture_of("ben", 1)}));
}

// Release 0.6.0 applies the same entries, and must get the same state.
TEST(file_level_test, keeps_the_rules_of_level_5_until_the_recount) {
  using namespace command::append_flags;
  erasure_world old;
  old.node.run(old.node.make.level(fifth_feature_level));
  const channel_key to{2, "b"};
  const auto chat = picture_in(to);
  const keyed::hold_id logo{chat.key, keyed::file_holder::of_profile(to)};
  const auto list = chat.key + ' ';
  auto x = message_with_files(to, "bot", list);
  x.flags |= imported | no_duplicate_check;
  x.imported_seq = 1;
  old.run(command::hold_put{chat});
  const auto version = old.node.make.head().index;
  old.run(x);
  old.run(command::holds_sweep{{{chat, version}}});
  x.flags = file_keys | no_duplicate_check;
  old.run(x);
  old.run(command::hold_put{logo});
  old.run(command::profile_put{to, {}, {.logo = chat.key}});
  EXPECT_EQ(old.run(command::holds_revoke{{logo}, true}).changed, 0U);
  EXPECT_EQ(old.run(command::uses_recount{}).error, errc::corrupt);
  old.node.state_checkpoint();
  EXPECT_EQ(old.count("file_use WHERE holder_kind = 0"), 0);
  EXPECT_EQ(old.count("file_hold WHERE phase = 2"), 1);
  old.node.run(old.node.make.level(sixth_feature_level));
  const command::control_drop end{std::string{command::recount_request_name}};
  EXPECT_EQ(old.run(end).changed, 1U);
}

TEST(file_level_test, takes_no_holds_or_key_lists_before_level_5) {
  erasure_world old;
  old.node.run(old.node.make.level(fourth_feature_level));
  const channel_key to{2, "a"};
  const auto list = picture_of("ann") + ' ';
  EXPECT_EQ(old.run(message_with_files(to, "ann", list)).error, errc::corrupt);
  EXPECT_EQ(old.run(command::holds_sweep{}).error, errc::corrupt);
  EXPECT_EQ(
    old.run(command::profile_put{to, {}, {.logo = picture_of("ann")}}).changed,
    1U);
}

} // namespace jindou::test
