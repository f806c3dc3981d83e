#include "messages/basics/little_endian.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/backup/restore/restore.hpp"
#include "storage/chat/history/retention/eraser.hpp"
#include "storage/offline/store_check.hpp"
#include "storage/snapshots/chunk.hpp"
#include "tests/support/managed_files.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/random_revisions.hpp"
#include "tests/unit/storage/snapshots/snapshot_store.hpp"

namespace jindou::storage {

namespace {

using test::chunk_list;
using test::contents_of;
using test::snapshot_store;

class snapshot_test : public testing::Test {
protected:
  void SetUp() override {
    source.found();
    ASSERT_EQ(target.open(), "");
  }

  /// Applies random commands to the source and to `copies`.
  void run_random(test::random_commands& random, int count,
                  const std::vector<snapshot_store*>& copies = {}) {
    for (int i = 0; i < count; ++i) {
      auto rec = source.make(
        i % 8 == 7 ? test::random_revision(source.replica(), random)
        : random.below(12) == 0
          ? test::random_retention(source.replica(), random)
        : random.below(5) == 0 ? busy_channel(i)
                               : random());
      auto wanted = source.run(rec);
      duplicates += wanted.duplicate && !copies.empty() ? 1 : 0;
      for (auto* x : copies) {
        auto found = x->run(rec);
        ASSERT_EQ(found.seq, wanted.seq);
        ASSERT_EQ(found.duplicate, wanted.duplicate);
      }
      if (random.below(60) == 0)
        source.state_checkpoint();
    }
  }

  /// Fills the tables that random commands do not reach.
  void add_feature_rows() {
    using namespace keyed;
    const auto group = new_user_group("ann", "1");
    source.run(source.make(
      command::group_create{group, "ann", "ann", {"ann", "ben"}, 1, {"Team"}}));
    source.run(source.make(command::settings_put{"ben", group, true}));
    put(muted_row{group, "ben"}, upload_row{"ann", 1, 2, 3},
        receipt_row{group, "ben", 1, 1}, receipt_change_row{group, 1},
        last_seen_row{"ann", 5}, removed_member_row{group, "cat"},
        successor_row{group, "ben"}, group_rules_row{group},
        silence_by_user_row{group, "ben"}, silenced_member_row{group, "ben"},
        membership_row{group, "cat", 0, 1},
        acknowledged_row{"ben", group, 3, 4},
        reaction_row{group, 1, false, "ben", 1, "+", 1},
        reaction_feed_row{group, 1, 1, false, "ben"},
        reaction_count_row{group, 1, 1}, mention_row{group, "ben", 1, 1},
        staff_row{group, "b", 1}, mentioned_user_row{group, 1, "ben"},
        blocked_group_row{"cat", group}, privacy_row{"ben", true},
        new_contact_row{"ann", "ben", 1}, reaction_state_row{group, 1},
        invitation_rule_row{"ben"}, invitation_row{"ann", "ben", group, 1},
        pin_state_row{group, 1, 1}, pin_row{group, 1, 1, "ann"},
        kept_unread_row{group, "ben", 1}, erased_group_row{group},
        inbox_mark_row{"ben", group, 1, 1}, draft_reply_row{"ben", group, 1},
        forwarded_file_row{group, "key", "ben"}, back_end_extra_row{group});
    source.run(source.make(command::push_options_put{{"ben", "id"}, {true}}));
    source.run(source.make(command::push_claim{{"id", "ben"}}));
    source.run(source.make(command::reminders_put{{{"ben", group, 0, 5}}}));
    add_ticket(group);
    source.replica().rows().put(watcher_chat_row{"guy", group});
    add_finished_stream(group);
    add_files(group);
    add_evidence(group);
  }

  void add_ticket(const channel_key& group) {
    source.run(source.make(command::observers_add{group, {"dan"}}));
    source.run(source.make(command::labels_put{group, "open"}));
    command::append_message x;
    x.channel_type = group.type;
    x.channel_id = group.id;
    x.reply.parent_seq = source.run(source.make(x)).seq & UINT32_MAX;
    x.flags = command::append_flags::has_reply;
    const auto n = source.run(source.make(x)).seq;
    using namespace keyed;
    put(first_press_row{group, n, "ben"}, card_row{group, n},
        outdated_press_row{group, n, "ben"}, press_row{group, n},
        line_run_row{group, n, n}, press_run_row{group, n, n},
        card_clue_row{group, n}, promotion_row{group, "ben", 1},
        card_terms_row{group, n}, card_edit_row{group, n},
        change_author_row{group, n, "ben"}, quote_row{group, n, n});
    put(poll_row{group, n}, vote_row{group, n, "ben"},
        emoji_total_row{group, n}, emoji_rank_row{group, n});
    source.run(source.make(command::poll_close{group, n}));
    source.run(source.make(command::members_assign{group, {"eve"}}));
    put(due_alert_row{group, "eve"}, stale_quotes_row{group, n},
        imported_reading_row{group}, invite_row{group, "secret"},
        join_request_row{group, "fay"}, own_move_row{group, "ben"},
        slow_mode_row{group, 5}, command_binding_row{"ben", group, 1});
    source.run(source.make(command::activation_put{"ben", group}));
    put(device_token_row{"ben", 1, "d"}, revoked_device_row{"ben", 1, "e"},
        push_device_row{"ben", "id", "d"});
  }

  void put(const auto&... rows) {
    (source.run(source.make(keyed::put_row(rows))), ...);
  }

  void add_evidence(const channel_key& group) {
    source.run(source.make(command::report_put{
      .id = "new", .reporter = "ben", .parts = {{.channel = group}}}));
    source.run(source.make(
      command::report_file{{.id = "new", .reporter = "ben"},
                           1,
                           {{{keyed::report_place::target, "ann"}}}}));
    source.run(source.make(command::report_erase{"new", "ann"}));
    put(keyed::kept_removal_row{group, "1"}, keyed::barred_row{group, "cat"});
    using namespace keyed;
    put(back_end_bar_row{group, "cat"}, back_end_silence_row{group, "ben"},
        kept_bar_row{group, "1"}, kept_exclusion_row{group, "1"},
        lifted_bans_row{group, 1}, invite_bans_row{group, "other", 1},
        send_ban_row{group, 1});
  }

  void add_files(const channel_key& group) {
    for (const std::uint64_t n : {0, 1})
      source.run(source.make(
        command::hold_put{test::picture_in(group, n), 5, {}, true, true}));
    const auto list
      = key_list_of({test::picture_of("ann"), test::picture_of("ann", 9)});
    source.run(source.make(test::message_with_files(group, "ann", list)));
  }

  void add_finished_stream(const channel_key& group) {
    command::append_message answer;
    answer.channel_type = group.type;
    answer.channel_id = group.id;
    answer.from_uid = "ann";
    answer.client_msg_no = "streamed";
    answer.setting = wire::setting::stream;
    command::event_put end;
    end.channel = group;
    end.from_uid = answer.from_uid;
    end.client_msg_no = answer.client_msg_no;
    end.owner_seq
      = static_cast<std::uint32_t>(source.run(source.make(answer)).seq);
    end.effect = event_effect::record;
    end.event.key = main_stream;
    end.event.event_id = "1";
    end.event.status = stream_status::closed;
    source.run(source.make(end));
    put(keyed::stream_start_row{group, end.owner_seq, "step:one", 1});
    put(keyed::event_ids_row{group, end.owner_seq, std::string(16, '0')});
  }

  static command::any busy_channel(int i) {
    command::append_message x;
    x.channel_id = x.from_uid = x.payload = "x";
    x.client_msg_no
      = std::string_view{"abcdefgh"}.substr(i % 16 < 8 ? i % 8U : 8U);
    return x;
  }

  /// Leaves rows in the journal that a compaction has partly handled.
  void interrupt_compaction() {
    source.state_checkpoint();
    auto& x = source.replica();
    x.begin_fold();
    auto step = x.next_fold_step();
    ASSERT_TRUE(source.drv.store->flush({nullptr, &step, {}, {}}));
    x.done(step.what);
    ASSERT_TRUE(x.fold().active());
  }

  /// Gives the source 150 messages, and the target an old replica with 70.
  void fill() {
    source.add_messages(150);
    source.compact();
    add_old_replica(target);
  }

  static void add_old_replica(snapshot_store& to) {
    to.add_messages(70);
    to.compact();
  }

  void expect_old_or_new_after_power_failures(const std::string& files);

  snapshot_store source{1};
  snapshot_store target{2};
  int duplicates = 0;
};

std::string why_not(const result<void>& x) {
  return x ? "" : "error: " + x.error().context;
}

/// Returns a chunk with a valid checksum after `change` has edited it.
template <class F>
shared_bytes edited(const shared_bytes& chunk, F change) {
  byte_vector bytes{chunk.span().begin(), chunk.span().end()};
  auto header = *read_chunk_header(bytes);
  change(header, bytes);
  seal_chunk(bytes, header);
  return shared_bytes{std::move(bytes)};
}

void copy_files(snapshot_store& from, const std::string& dir) {
  from.sql("VACUUM INTO '" + dir + "/store.db'");
  auto file = from.disk.open(dir + "/store.db", test::file_kind::main, false);
  std::ofstream{dir + "/store.db", std::ios::binary} << as_text(file->now);
}

void snapshot_test::expect_old_or_new_after_power_failures(
  const std::string& files) {
  auto all = source.chunks(8'192);
  auto wanted = contents_of(source);
  std::map<bool, int> outcomes;
  for (std::uint64_t calls = 1;; ++calls) {
    SCOPED_TRACE(calls);
    snapshot_store x{2, calls};
    x.load_files(files);
    ASSERT_EQ(x.open(), "");
    auto old = contents_of(x);
    x.disk.cut_after(calls);
    auto installed = static_cast<bool>(x.install(all));
    if (installed && x.clean() && !x.disk.off())
      break;
    x.close();
    x.disk.power_on();
    ASSERT_EQ(x.open(), "");
    auto is_new = x.start().row.replica_id == snapshot_store::new_id;
    ASSERT_TRUE(is_new || !installed);
    ++outcomes[is_new];
    ASSERT_EQ(why_not(x.clean()), "");
    ASSERT_EQ(contents_of(x), is_new ? wanted : old);
    ASSERT_EQ(x.stray_rows(), 0);
  }
  EXPECT_GT(outcomes[false], 10);
  EXPECT_GT(outcomes[true], 10);
}

} // namespace

TEST_F(snapshot_test, makes_a_copy_that_stays_equal_to_its_source) {
  test::random_commands random{33};
  source.run(source.make.newest_level());
  // Entries of another group make the positions differ from the indexes.
  for (int i = 0; i < 6; ++i) {
    ASSERT_TRUE(source.drv.flush({source.drv.append(0, {"a", "b", "c"})}));
    run_random(random, 150);
    if (i == 2)
      source.compact();
  }
  add_feature_rows();
  source.save_to_tables();
  source.run(source.make(command::conversation_put{"u1", {2, "journaled"}}));
  interrupt_compaction();
  for (const auto& x : replica_tables())
    EXPECT_GT(
      source.number("SELECT count(*) FROM " + schema::shape_of(x.name).name), 0)
      << schema::shape_of(x.name).name;
  add_old_replica(target);
  ASSERT_EQ(why_not(target.install(source.chunks(700))), "");
  EXPECT_EQ(contents_of(target), contents_of(source));
  EXPECT_LT(target.number("SELECT count(*) FROM log"), 70 + 900)
    << "rows that wait for erasure are not sent";
  ASSERT_EQ(why_not(target.clean()), "");
  EXPECT_EQ(target.stray_rows(), 0);
  run_random(random, 200, {&target});
  target.state_checkpoint();
  ASSERT_EQ(target.open(), "");
  snapshot_store third{3};
  ASSERT_EQ(third.open(), "");
  ASSERT_EQ(why_not(third.install(target.chunks())), "");
  run_random(random, 200, {&target, &third});
  EXPECT_EQ(contents_of(target), contents_of(source));
  EXPECT_EQ(contents_of(third), contents_of(source));
  EXPECT_GT(duplicates, 5);
}

TEST_F(snapshot_test, keeps_identity_and_vote_over_a_restart) {
  fill();
  target.add_messages(3);
  ASSERT_EQ(why_not(target.write(source.chunks())), "");
  const shared_bytes list{byte_vector{std::byte{'m'}}};
  auto done = target.drv.store->install_snapshot({1, 99, {5, 8}, list});
  ASSERT_TRUE(done) << done.error().context;
  ASSERT_EQ(target.open(), "");
  EXPECT_EQ(target.start().row, done->start.row);
  EXPECT_EQ(target.start().cut, done->start.cut);
  EXPECT_EQ(target.start().row.replica_id, 99U);
  EXPECT_EQ(target.start().row.hard_state, (raft::hard_state{5, 8}));
  EXPECT_TRUE(target.start().tail.empty());
  EXPECT_EQ(
    target.number("SELECT count(*) FROM store_meta WHERE value = x'6d'"), 1);
}

TEST_F(snapshot_test, keeps_the_tails_of_other_groups) {
  fill();
  ASSERT_TRUE(target.drv.flush({target.drv.append(0, {"a"})}));
  auto all = source.chunks();
  ASSERT_EQ(why_not(target.install(all)), "");
  ASSERT_EQ(why_not(target.write({all[0], all[1]})), "");
  ASSERT_TRUE(target.drv.flush({target.drv.append(0, {"b"})}));
  ASSERT_EQ(target.open(), "");
  ASSERT_EQ(why_not(target.clean()), "");
  ASSERT_EQ(target.open(), "");
  EXPECT_EQ(target.drv.tail(0), (std::vector<std::string>{"a", "b"}));
  EXPECT_EQ(target.stray_rows(), 0);
}

TEST_F(snapshot_test, copies_a_golden_store_of_format_3) {
  snapshot_store old{1};
  old.load_files(test::in_source("tests/golden/data-v3/stopped"));
  ASSERT_EQ(old.open(), "");
  snapshot_store copy{2};
  test::edit(copy.drv.options.config)->cluster.groups
    = static_cast<std::uint32_t>(old.drv.report.replicas.size() - 1);
  ASSERT_EQ(copy.open(), "");
  int unnoted = 0;
  for (auto* x : old.state().all()) {
    ASSERT_EQ(why_not(copy.write(old.chunks(4'096, x->group()), x->group())),
              "");
    auto done = copy.drv.store->install_snapshot({x->group(), 99, {}});
    ASSERT_TRUE(done) << done.error().context;
    auto& y = *copy.state().all()[copy.state().put(done->start)];
    ASSERT_TRUE((x->loaded() || x->load()) && y.load());
    EXPECT_EQ(test::replica_printer{y}.text(),
              test::replica_printer{*x}.text());
    if (auto* first = *y.channels().find(1))
      unnoted += y.channels().last_of(*first, "x")->exact ? 0 : 1;
  }
  EXPECT_GT(unnoted, 0);
}

TEST_F(snapshot_test, leaves_the_old_or_the_new_replica_after_a_power_failure) {
  fill();
  const test::temp_folder files;
  copy_files(target, files.path());
  expect_old_or_new_after_power_failures(files.path());
}

TEST_F(snapshot_test, scenario_6_survives_power_failures_on_a_restored_store) {
  fill();
  const test::temp_folder backup, files;
  // The backup has an installed replica and rows that are not deleted yet.
  ASSERT_EQ(why_not(target.install(source.chunks())), "");
  copy_files(target, backup.path());
  auto go_on = [](auto, auto) { return true; };
  ASSERT_TRUE(seal_copy(backup.path(), 5, go_on));
  auto done = restore(backup.path(), files.path(), go_on,
                      {.alone = true, .accept_incomplete = true});
  ASSERT_TRUE(done) << done.error().context;
  source.add_messages(5);
  source.state_checkpoint();
  expect_old_or_new_after_power_failures(files.path());
}

TEST_F(snapshot_test, passes_the_offline_check_with_unused_rows) {
  fill();
  ASSERT_EQ(why_not(target.install(source.chunks())), "");
  target.sql("UPDATE log SET rec = CAST(rec || 'x' AS BLOB) WHERE pos = 5");
  const test::temp_folder files;
  copy_files(target, files.path());
  auto store = offline_store::open(files.path(), {},
                                   [](const auto& x) { ADD_FAILURE() << x; });
  ASSERT_TRUE(store);
  EXPECT_EQ(check_store(**store)->messages, 150U);
}

TEST_F(snapshot_test, repeats_each_chunk_while_the_source_changes) {
  fill();
  auto wanted = source.chunks(900);
  auto sender = source.sender();
  snapshot_read x{1, 1, 0, 900};
  for (const auto& chunk : wanted) {
    EXPECT_LT(chunk.size(), 900U + 200U);
    auto first = *sender->read(x);
    source.add_messages(1);
    source.compact();
    EXPECT_EQ(as_text(first.bytes.span()), as_text(chunk.span()));
    EXPECT_EQ(as_text(sender->read(x)->bytes.span()), as_text(chunk.span()));
    EXPECT_EQ(first.index, 152U);
    EXPECT_EQ(first.bytes_left == 0, first.next == 0);
    x.cursor = first.next;
  }
  sender->close(1);
  EXPECT_EQ(snapshot_errc(sender->read({1, 1, 5, 900}).error()),
            errc::not_found);
}

TEST_F(snapshot_test, refuses_to_send_what_it_cannot) {
  fill();
  auto code
    = [](const auto& x) { return x ? errc::none : snapshot_errc(x.error()); };
  auto sender = source.sender();
  EXPECT_EQ(code(sender->read({0, 9, 0, 99})), errc::corrupt);
  for (std::uint64_t i = 0; i < snapshot_sender::transfers_max; ++i)
    ASSERT_TRUE(sender->read({i, 1, 0, 99}));
  EXPECT_EQ(code(sender->read({99, 1, 0, 99})), errc::unavailable);
  EXPECT_EQ(code(sender->read({1, 1, UINT64_MAX, 99})), errc::not_found);
  EXPECT_EQ(code(target.sender()->read({1, 0, 0, 99})), errc::unavailable)
    << "blank";
  ASSERT_TRUE(source.drv.store->set_aside(1));
  EXPECT_EQ(code(sender->read({1, 1, 0, 1 << 20})), errc::unavailable);
  EXPECT_EQ(code(source.sender()->read({1, 1, 0, 99})), errc::corrupt);
}

TEST_F(snapshot_test, loses_no_more_than_the_source_has_lost) {
  fill();
  // These are the last entry, an entry in a corrupt block of the log, and that
  // block.
  source.damage(source.last_at);
  source.damage(source.last_at - 50);
  source.sql("UPDATE ix SET b = x'00' WHERE k = "
             + std::to_string(log_ix_key(2, 1)));
  ASSERT_EQ(source.open(), "");
  // This tail keeps the clean position low.
  ASSERT_TRUE(target.drv.flush({target.drv.append(0, {"a"})}));
  ASSERT_EQ(why_not(target.install(source.chunks())), "");
  ASSERT_EQ(target.open(), "");
  EXPECT_EQ(contents_of(target), contents_of(source));
  EXPECT_EQ(target.number("SELECT count(*) FROM log"), 71 + 149);
  auto last = *target.replica().channels().locate(
    **target.replica().channels().find(1), 150);
  EXPECT_GT(target.drv.report.next_position, last);
}

TEST_F(snapshot_test, erases_removed_rows_whose_positions_were_lost) {
  fill();
  source.sql("UPDATE ix SET b = x'00' WHERE k = "
             + std::to_string(ix_key(2, 1, 0)));
  ASSERT_EQ(source.open(), "");
  auto key = (*source.replica().channels().find(1))->row.key;
  for (const auto& x : {command::any{command::messages_hide{key, 30, ""}},
                        command::any{command::log_trim{150}},
                        command::any{command::messages_remove{1, 30, {}}}})
    ASSERT_EQ(source.run(source.make(x)).error, errc::none);
  source.state_checkpoint();
  ASSERT_EQ(why_not(target.install(source.chunks())), "");
  auto before = target.number("SELECT count(*) FROM log");
  auto db = target.connect();
  eraser rows{db, nullptr};
  for (rows.begin(); rows.busy();) {
    auto step = rows.step(16 << 10);
    ASSERT_TRUE(step);
    ASSERT_TRUE(target.drv.store->flush({nullptr, &step->change, {}, {}}));
  }
  EXPECT_EQ(target.number("SELECT count(*) FROM log"), before - 30);
  EXPECT_EQ(contents_of(target), contents_of(source));
}

TEST_F(snapshot_test, rejects_corrupt_missing_and_repeated_chunks) {
  fill();
  auto old = contents_of(target);
  const auto all = source.chunks();
  auto refuses = [&](const chunk_list& x) {
    auto done = target.install(x);
    return !done && is_damage(done.error());
  };
  for (std::size_t i = 0; i < all.size(); ++i) {
    auto at = static_cast<std::ptrdiff_t>(i);
    auto bytes = all[i].span();
    std::vector<chunk_list> wrong(4, all);
    wrong[0].erase(wrong[0].begin() + at);
    wrong[1].insert(wrong[1].begin() + at, all[i]);
    wrong[2][i] = shared_bytes{byte_vector{bytes.begin(), bytes.end() - 1}};
    wrong[3][i] = edited(all[i], [](auto&, auto& x) { x.pop_back(); });
    for (const auto& x : wrong)
      EXPECT_TRUE(refuses(x)) << i << ' ' << &x - wrong.data();
  }
  EXPECT_FALSE(target.write(all, 0)) << "another group";
  ASSERT_EQ(why_not(target.clean()), "");
  EXPECT_EQ(target.stray_rows(), 0);
  ASSERT_EQ(target.open(), "");
  EXPECT_EQ(contents_of(target), old);
}

TEST_F(snapshot_test, survives_each_changed_byte_behind_valid_checksums) {
  source.add_messages(2);
  source.compact();
  source.add_messages(1);
  source.state_checkpoint();
  const auto whole = source.chunks(1 << 20).at(0);
  auto log_start = chunk_header_bytes;
  while (whole.span()[log_start] != std::byte{0})
    log_start += item_header_bytes
                 + load_le<std::uint32_t>(&whole.span()[log_start + 1]);
  auto others = target.number("SELECT count(*) FROM cut");
  int refused = 0;
  for (auto i = chunk_header_bytes; i < whole.size(); ++i) {
    auto done = target.install({edited(whole, [&](auto& header, auto& x) {
      x[i] ^= std::byte{1} << (i % 8);
      header.of.state_crc = record::crc32c(
        byte_span{x}.first(log_start).subspan(chunk_header_bytes));
    })});
    ASSERT_TRUE(done || is_damage(done.error())) << done.error().context;
    refused += done ? 0 : 1;
  }
  EXPECT_GT(refused, 300);
  ASSERT_EQ(why_not(target.clean()), "");
  EXPECT_EQ(target.stray_rows(), 0);
  EXPECT_EQ(target.number("SELECT count(*) FROM cut"), others);
}

TEST_F(snapshot_test, keeps_the_old_replica_when_the_disk_is_full) {
  fill();
  auto all = source.chunks();
  auto old = contents_of(target);
  int failures = 0;
  for (std::uint64_t spare = 0;; spare += 16'384, ++failures) {
    target.disk.quota(target.disk.used() + spare);
    auto done = target.install(all);
    target.disk.quota({});
    if (done)
      break;
    ASSERT_EQ(done.error().what, fault::full);
    ASSERT_EQ(why_not(target.clean()), "");
    ASSERT_EQ(target.stray_rows(), 0);
    ASSERT_EQ(target.open(), "");
    ASSERT_EQ(contents_of(target), old);
  }
  EXPECT_GT(failures, 3);
  EXPECT_EQ(contents_of(target), contents_of(source));
}

TEST_F(snapshot_test, replaces_a_replica_that_a_start_has_quarantined) {
  fill();
  for (const auto* sql : {"UPDATE cut SET terms = x'00' WHERE rep = 2",
                          "DELETE FROM cut WHERE rep = 2",
                          "UPDATE replica SET grp = 77 WHERE rep = 2",
                          "UPDATE replica SET rep = 77 WHERE rep = 2",
                          "UPDATE replica SET rep = 9999 WHERE rep = 2"}) {
    SCOPED_TRACE(sql);
    snapshot_store x{2};
    ASSERT_EQ(x.open(), "");
    add_old_replica(x);
    x.sql(sql);
    ASSERT_NE(x.open(), "");
    ASSERT_EQ(why_not(x.install(source.chunks())), "");
    ASSERT_EQ(x.open(), "");
    ASSERT_EQ(why_not(x.clean()), "");
    EXPECT_EQ(contents_of(x), contents_of(source));
    EXPECT_EQ(x.stray_rows(), 0);
  }
}

TEST_F(snapshot_test, ignores_queued_work_and_damage_of_the_old_replica) {
  fill();
  target.sql("INSERT INTO store_meta VALUES('damaged log 5', 'a message')");
  target.add_messages(200);
  auto late = target.replica().seal();
  ASSERT_EQ(why_not(target.install(source.chunks())), "");
  EXPECT_EQ(target.installed.forgotten.size(), 1U);
  ASSERT_EQ(why_not(target.clean()), "");
  ASSERT_TRUE(target.drv.flush_cut(late));
  EXPECT_EQ(target.stray_rows(), 0);
  target.run(source.message("next"));
  ASSERT_EQ(target.open(), "");
  EXPECT_EQ(target.start().tail.size(), 1U);
  EXPECT_TRUE(target.drv.report.damaged.empty());
}

TEST_F(snapshot_test, does_not_delete_a_snapshot_that_is_arriving) {
  fill();
  ASSERT_EQ(why_not(target.write(source.chunks())), "");
  ASSERT_EQ(why_not(target.clean()), "");
  EXPECT_GT(target.stray_rows(), 150);
  target.drv.store->discard_snapshot(1);
  ASSERT_EQ(why_not(target.clean()), "");
  EXPECT_EQ(target.stray_rows(), 0);
}

TEST_F(snapshot_test, deletes_around_a_corrupt_page) {
  fill();
  ASSERT_EQ(why_not(target.install(source.chunks())), "");
  auto at = target.number("SELECT (rootpage - 1) * page_size FROM sqlite_master"
                          ", pragma_page_size WHERE name = 'moved'");
  ASSERT_EQ(target.open(), "");
  target.close();
  auto file
    = target.disk.open(target.tables.path, test::file_kind::main, false);
  file->now.at(static_cast<std::size_t>(at)) = std::byte{0xff};
  ASSERT_EQ(target.open(), "");
  EXPECT_EQ(why_not(target.clean()), "");
  EXPECT_TRUE(target.drv.store->has_unused_rows());
  EXPECT_EQ(target.number("SELECT count(*) FROM channel"), 1);
  EXPECT_EQ(target.number("SELECT count(*) FROM log"), 151);
}

} // namespace jindou::storage
