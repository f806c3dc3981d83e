#include "storage/chat/history/message_rows.hpp"
#include "tests/support/managed_files.hpp"
#include "tests/support/paths.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"
#include "tests/unit/tables/test_tables.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

// Tests that the rows of a message go at the stage that their table declares,
// and that no table forgets to declare one.

namespace jindou::test {

namespace {

using keyed::message_stage;
using row_counts = std::map<std::string_view, std::size_t>;

/// The messages 1 and 2 of the channel "a" have the same number of rows in each
/// table of messages.
struct message_rows_test : testing::Test, revision_world {
  message_rows_test() {
    raise_level();
    for (const auto seq : {1U, 2U})
      import_message(seq);
    for (const auto seq : {1U, 2U}) {
      add_rows_by_commands(seq);
      add_rows_of_streams(seq);
      for (const auto* of : storage::tables_of_messages())
        if (of->is_dropped_by_key())
          add_row_by_key(*of, seq);
      add_rows_of_threads(seq);
    }
    node.state_checkpoint();
  }

  void accept(const command::any& x) {
    EXPECT_EQ(run(x).error, errc::none) << "command " << x.index();
  }

  void import_message(std::uint32_t seq) {
    command::append_message x;
    x.message_id = 70 + seq;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.payload = "hello";
    x.flags = command::append_flags::imported;
    x.imported_seq = seq;
    accept(x);
  }

  void add_rows_by_commands(message_seq seq) {
    const std::string mentions_of_all(1, '\0');
    const auto files = picture_of("ann") + ' ';
    accept(*edit_of(a, at(seq), {"new", 0, "edit", mentions_of_all, files}));
    // The message gets stored totals, so only its poll is in the feed.
    const auto put = run(command::reaction_put{a, seq, 70 + seq, "ann", "x"});
    node.replica().rows().drop<keyed::reaction_feed_row>(a, put.changed);
    accept(command::pin_put{a, seq, 70 + seq, "ann", true});
    node.replica().rows().put(keyed::poll_row{a, seq});
    accept(command::poll_close{a, seq});
  }

  void add_rows_of_streams(message_seq seq) {
    auto& rows = node.replica().rows();
    rows.put(storage::stream_row{{}, 1, std::to_string(seq)});
    rows.put(keyed::finished_stream_row{a, 90 + seq, seq});
    rows.put(keyed::stream_change_row{a, seq, 90 + seq});
    rows.put(keyed::answer_row{a, seq, true, false, 90 + seq});
    rows.put(keyed::answer_list_row{false, 90 + seq, a, seq});
  }

  void add_rows_of_threads(message_seq seq) {
    auto& rows = node.replica().rows();
    rows.put(keyed::reply_root_row{a, seq, 90 + seq});
    rows.put(keyed::thread_reply_row{a, 90 + seq, seq});
    rows.put(keyed::thread_row{a, 90 + seq, 1});
  }

  /// Its other columns have the lowest values.
  void add_row_by_key(const keyed::description& to, message_seq seq) {
    keyed::row_values row;
    if (to.owned_by == keyed::owner::channel)
      keyed::append_key_part(row, a);
    else
      keyed::append_key_part(row, 1);
    keyed::append_key_part(row, seq);
    for (const auto& x : to.columns().subspan(row.size()))
      row.push_back(x.type == keyed::column_type::text
                      ? keyed::value{std::string{}}
                      : keyed::value{INT64_MIN});
    node.replica().rows().put_values(to, std::move(row));
  }

  /// The table `expired` is left out, because the stages also add its rows.
  row_counts counts() {
    node.state_checkpoint();
    row_counts res;
    for (const auto* of : storage::tables_of_messages())
      if (of->id != keyed::table::expired)
        res[of->name] = count(std::string{of->name});
    return res;
  }

  /// `commands` take the message 1 to `stage`, or both for a purge.
  void expect_stage(message_stage stage,
                    const std::vector<command::any>& commands) {
    auto expected = counts();
    for (const auto* of : storage::tables_of_messages()) {
      const auto rows = expected.find(of->name);
      if (rows == expected.end())
        continue;
      EXPECT_NE(rows->second, 0U) << "the fixture must fill " << of->name;
      if (of->goes_at <= stage)
        rows->second = stage == message_stage::purge ? 0 : rows->second / 2;
    }
    for (const auto& x : commands)
      accept(x);
    EXPECT_EQ(counts(), expected);
  }

  std::vector<card_row> cards() {
    return *node.replica().rows().list(keyed::rows_with<card_row>());
  }
};

/// Returns the text of each struct in `source` that declares a table.
std::vector<std::string> table_structs_in(std::istream& source) {
  std::vector<std::string> res;
  std::string text;
  for (std::string line; std::getline(source, line);) {
    if (line.starts_with("struct "))
      text.clear();
    text += line + '\n';
    if (line == "};" && text.find("declaration declared{") != text.npos)
      res.push_back(std::exchange(text, {}));
  }
  return res;
}

std::vector<std::string> table_structs_of_product() {
  namespace fs = std::filesystem;
  std::vector<std::string> res;
  for (const auto* folder : {"messages", "storage"})
    for (const auto& file :
         fs::recursive_directory_iterator{test::in_source(folder)})
      if (std::ifstream source{file.path()}; file.path().extension() == ".hpp")
        std::ranges::move(table_structs_in(source), std::back_inserter(res));
  return res;
}

/// True if `columns` stores a field of the type `message_seq`.
bool stores_sequence_number(const std::string& table) {
  std::istringstream words{table};
  for (std::string word; words >> word;)
    if (word == "message_seq" && words >> word
        && table.find("x." + word.substr(0, word.find_first_of(";{")) + ')')
             != table.npos)
      return true;
  return false;
}

bool lacks_stage(const std::string& table) {
  return stores_sequence_number(table)
         && table.find("\n    .goes_at = ") == table.npos;
}

struct silent_row : card_row {
  static constexpr keyed::declaration declared{
    test_table(4), "silent", 4, keyed::owner::channel, seventh_feature_level};
};

static_assert(keyed::states_its_stage(keyed::describe_unchecked<card_row>()));
static_assert(
  !keyed::states_its_stage(keyed::describe_unchecked<silent_row>()));

} // namespace

TEST_F(message_rows_test, drops_the_rows_of_a_hidden_message) {
  expect_stage(message_stage::hiding, {command::messages_hide{a, 1, {}}});
}

TEST_F(message_rows_test, drops_the_rows_of_a_purged_channel) {
  expect_stage(message_stage::purge, {command::messages_hide{a, 0, {}}});
}

TEST_F(message_rows_test, drops_the_rows_of_a_deleted_message) {
  auto x = deletion({1});
  x.messages[0].streamed = "1";
  x.by = command::change_author{command::changer::back_end};
  expect_stage(message_stage::deletion, {x});
}

TEST_F(message_rows_test, drops_the_rows_of_an_expired_message) {
  expect_stage(message_stage::expiry,
               {command::message_expire{1, 1, 0, 71, "1"}});
}

TEST_F(message_rows_test, drops_the_rows_of_a_removed_message) {
  expect_stage(message_stage::removal, {command::messages_hide{a, 1, {}},
                                        command::messages_remove{1, 1, {"1"}}});
}

TEST_F(message_rows_test, keeps_the_rows_of_other_messages_and_channels) {
  send("a", 3);
  send("b", 1);
  send("b", 2);
  const card_row later{a, 3, -1};
  const card_row elsewhere{{2, "b"}, 2, 0};
  for (const auto& x : {later, elsewhere, card_row{a, 2, 5}})
    accept(keyed::put_row(x));
  accept(deletion({2}));
  EXPECT_EQ(cards(),
            (std::vector{card_row{a, 1, INT64_MIN}, later, elsewhere}));
  hide("a");
  EXPECT_EQ(cards(), std::vector{elsewhere});
}

TEST_F(message_rows_test, rejects_a_new_row_for_a_message_that_is_gone) {
  accept(deletion({2}));
  hide("a", 1);
  const auto before = cards();
  for (const auto& x : {card_row{a, 0}, card_row{a, 1}, card_row{a, 2},
                        card_row{a, 3}, card_row{{2, "b"}, 1}})
    EXPECT_EQ(run(keyed::put_row(x)).error, errc::not_found) << x.seq;
  EXPECT_EQ(cards(), before);
}

// Nodes of two releases apply the same log, so these stages never change.
TEST(message_stage_test, keeps_the_stages_of_released_tables) {
  std::map<message_stage, std::string> names;
  for (const auto* x : storage::tables_of_messages())
    if (x->level <= sixth_feature_level && !x->name.starts_with("test_"))
      names[x->goes_at] += std::string{x->name} + ' ';
  const decltype(names) released{
    {message_stage::hiding, "pinned_message "},
    {message_stage::purge,
     "msg_event finished_stream stream_change reaction reaction_feed "
     "reaction_count mention mentioned_user "},
    {message_stage::deletion, "edit_request file_use "},
    {message_stage::expiry, "moved revision "},
    {message_stage::removal, "expired line_run "}};
  EXPECT_EQ(names, released);
}

// The compiler sees only the names of columns, and not the alias `message_seq`.
TEST(message_stage_test, each_table_with_a_sequence_number_states_its_stage) {
  const auto all = table_structs_of_product();
  EXPECT_GT(all.size(), keyed::feature_tables::size);
  EXPECT_TRUE(std::ranges::any_of(all, stores_sequence_number));
  for (const auto& x : all)
    EXPECT_FALSE(lacks_stage(x)) << "say when the rows go, with .goes_at:\n"
                                 << x;
}

TEST(message_stage_test, the_store_knows_each_table_with_a_stage) {
  const auto known = storage::tables_of_messages();
  for (const auto& text : table_structs_of_product()) {
    const auto is_known = std::ranges::any_of(known, [&text](const auto* x) {
      return text.find(".name = \"" + std::string{x->name} + "\",\n")
             != text.npos;
    });
    const auto has_stage = text.find(".goes_at = ") != text.npos
                           && text.find("message_stage::never") == text.npos;
    EXPECT_EQ(is_known, has_stage) << text;
  }
}

TEST(message_stage_test, finds_a_sequence_number_with_any_name) {
  std::istringstream source{"struct thread_row {\n"
                            "  message_seq root = 0;\n"
                            "  static constexpr declaration declared{\n"
                            "  };\n"
                            "  f({\"root\"}, x.root);\n"
                            "};\n"};
  const auto all = table_structs_in(source);
  ASSERT_EQ(all.size(), 1U);
  EXPECT_TRUE(lacks_stage(all[0]));
}

} // namespace jindou::test
