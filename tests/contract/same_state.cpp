#include "tests/contract/same_state.hpp"

namespace jindou::test {

namespace {

using namespace storage;

struct both {
  replica_store& tables;
  memory_tables& memory;
};

/// Channel 0 is the log.
storage::result<position_block> block_of(replica_store& x, chan_t chan_no,
                                         std::uint64_t seq) {
  if (chan_no == 0)
    return x.log_block_of(seq);
  auto found = x.channels().block_of(**x.channels().find(chan_no), seq);
  if (!found)
    return found.error();
  return **found;
}

void expect_same_places(const both& twin, chan_t chan_no,
                        std::size_t removed = 0) {
  auto& places = twin.memory.places(chan_no);
  for (auto i = removed; i < places.size(); ++i) {
    auto block = block_of(twin.tables, chan_no, i + 1);
    ASSERT_TRUE(block) << block.error().context;
    auto at = static_cast<unsigned>(i % position_block::capacity);
    ASSERT_LT(at, block->size());
    ASSERT_EQ(block->at(at), places[i].pos)
      << "channel " << chan_no << " seq " << i + 1;
    ASSERT_EQ(block->hint(at), places[i].hint);
  }
}

void expect_same_channel(const both& twin, chan_t chan_no) {
  auto there = twin.tables.channels().find(chan_no);
  auto here = twin.memory.find(chan_no);
  ASSERT_TRUE(there && *there != nullptr) << "channel " << chan_no;
  ASSERT_EQ((*there)->row, (*here)->row);
  ASSERT_EQ((*there)->head, (*here)->head) << "channel " << chan_no;
  for (message_seq seq = 1; seq <= (*here)->head.last_seq; ++seq) {
    auto x = twin.tables.channels().locate(**there, seq);
    ASSERT_TRUE(x) << x.error().context;
    ASSERT_EQ(*x, *twin.memory.locate(**here, seq));
  }
  for (int i = 0; i < 12; ++i) {
    auto uid = "u" + std::to_string(i);
    auto last = twin.tables.channels().last_of(**there, uid);
    ASSERT_TRUE(last) << last.error().context;
    ASSERT_EQ(*last, *twin.memory.last_of(**here, uid))
      << uid << " in channel " << chan_no;
  }
  expect_same_places(twin, chan_no, (*here)->row.removed_to);
  auto key = (*here)->row.key;
  auto by_key = twin.tables.channels().find(key.type, key.id);
  ASSERT_TRUE(by_key && *by_key != nullptr);
  ASSERT_EQ((*by_key)->row.chan_no, chan_no);
  for (auto list :
       {command::list::subscriber, command::list::deny, command::list::allow}) {
    auto uids = uids_on_list(twin.tables.rows(), chan_no, list);
    ASSERT_TRUE(uids) << uids.error().context;
    ASSERT_EQ(uids->size(),
              (*here)->row.counts[static_cast<std::size_t>(list)]);
  }
}

/// Page by page, so that pages begin behind every row.
void expect_same_pages(const both& twin, row_range x) {
  for (std::size_t limit = 1;; limit = 1 + limit % 3) {
    auto there = twin.tables.rows().values(x, limit);
    ASSERT_TRUE(there) << there.error().context;
    ASSERT_EQ(*there, *twin.memory.rows().values(x, limit)) << x.of->name;
    if (there->empty())
      return;
    x.start = there->back();
    x.start.resize(x.of->key_columns);
    x.skips_start = true;
  }
}

/// Compares the rows under each prefix of each key that was ever used.
void expect_same_table(const both& twin, const keyed::description& of,
                       const std::set<row_values>& keys) {
  const std::size_t fixed_min = replica_shift(of) == 0 ? 0 : 1;
  std::set<row_values> prefixes;
  for (const auto& key : keys)
    for (auto n = fixed_min; n <= key.size(); ++n)
      prefixes.emplace(key.begin(), key.begin() + static_cast<int>(n));
  for (const auto& prefix : prefixes)
    ASSERT_NO_FATAL_FAILURE(
      expect_same_pages(twin, {&of, prefix, prefix.size()}));
}

void expect_same_keyed_tables(const both& twin) {
  for (const auto& [of, model] : twin.memory.rows().tables)
    ASSERT_NO_FATAL_FAILURE(expect_same_table(twin, *of, model.used_keys));
}

void expect_same_conversations(const both& twin, const std::string& uid) {
  for (std::uint8_t kind = 0; kind < 2; ++kind)
    expect_same_pages(twin, rows_with<conversation_row>(uid).where(
                              &conversation_row::kind, kind));
}

void expect_same_revision_lists(const both& twin, revision_range x) {
  for (auto limit : {revision_range::end, std::uint64_t{2}, std::uint64_t{1}}) {
    x.limit = limit;
    x.descending = limit == 2;
    x.only_deleted = limit == 1;
    auto there = twin.tables.rows().revisions(x);
    ASSERT_TRUE(there) << there.error().context;
    ASSERT_EQ(*there, *twin.memory.rows().revisions(x));
  }
}

void expect_same_revisions(const both& twin) {
  using order = revision_range::order;
  for (auto by : {order::change, order::entry})
    expect_same_revision_lists(twin, {.by = by, .first = 1'000});
  for (chan_t i = 1; i < twin.memory.mark().next_chan; ++i)
    for (auto by : {order::seq, order::change_in_channel})
      expect_same_revision_lists(twin, {.by = by, .chan_no = i});
}

void expect_same_ring(const both& twin) {
  auto& there = twin.tables.ring();
  auto& here = twin.memory.ring();
  ASSERT_EQ(there.first(), here.first());
  ASSERT_EQ(there.next(), here.next());
  for (auto i = here.first(); i < here.next(); ++i)
    ASSERT_EQ(there.at(i), here.at(i)) << "ordinal " << i;
}

void expect_same_mark(const both& twin) {
  auto& there = twin.tables.mark();
  auto& here = twin.memory.mark();
  ASSERT_EQ(there.applied, here.applied);
  ASSERT_EQ(there.applied_term, here.applied_term);
  ASSERT_EQ(there.digest, here.digest);
  ASSERT_EQ(there.log_time, here.log_time);
  ASSERT_EQ(there.feature_level, here.feature_level);
  ASSERT_EQ(there.members, here.members);
  ASSERT_EQ(there.marks, here.marks);
  ASSERT_EQ(there.window, here.window);
  ASSERT_EQ(there.last_id, here.last_id);
  ASSERT_EQ(there.terms, here.terms);
  ASSERT_EQ(there.next_chan, here.next_chan);
}

} // namespace

void expect_same_state(replica_store& tables, memory_tables& memory) {
  both twin{tables, memory};
  ASSERT_NO_FATAL_FAILURE(expect_same_mark(twin));
  ASSERT_NO_FATAL_FAILURE(expect_same_ring(twin));
  ASSERT_NO_FATAL_FAILURE(expect_same_keyed_tables(twin));
  ASSERT_NO_FATAL_FAILURE(expect_same_revisions(twin));
  ASSERT_NO_FATAL_FAILURE(expect_same_places(twin, 0));
  for (chan_t i = 1; i < memory.mark().next_chan; ++i)
    ASSERT_NO_FATAL_FAILURE(expect_same_channel(twin, i));
  for (int i = 0; i < 12; ++i)
    expect_same_conversations(twin, "u" + std::to_string(i));
}

void expect_same_state(twin_driver& twin) {
  ASSERT_TRUE(twin.loaded) << twin.loaded.error().context;
  expect_same_state(twin.replica(), *twin.memory);
}

} // namespace jindou::test
