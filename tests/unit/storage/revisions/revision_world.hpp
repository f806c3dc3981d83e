#pragma once

#include "messages/chat/history/revision.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/log/readers/history_part.hpp"
#include "storage/log/readers/reader.hpp"
#include "storage/state/reads/state_views.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <initializer_list>
#include <memory>
#include <string>

namespace jindou::test {

/// Edits, deletes and reads the messages of the channel "a", which has the
/// number 1 after `fill`.
struct revision_world : erasure_world {
  const channel_key a{2, "a"};

  /// Reads a page of history from `from` as the applier and a reader do.
  history read(history_range range, member_store& from) const {
    auto request = std::make_shared<history_request>();
    request->range = std::move(range);
    auto rows = *storage::resolve(request, from.replica(), nullptr);
    auto records = *storage::reader::open(from.drv.options)
                      ->records(rows->positions, SIZE_MAX);
    auto res = storage::history_of(a, rows->seqs, records, rows->revised);
    res.expired_unread = request->so_far.expired_unread;
    return res;
  }

  history read(history_range range) {
    return read(std::move(range), node);
  }

  /// Returns a message or its tombstone.
  stored_message at(message_seq seq) {
    return read({.channel = a,
                 .first = seq,
                 .last = seq,
                 .limit = 1,
                 .with_deleted = true})
      .messages.at(0);
  }

  /// Lists a message: its number, "v" and the version, and "x" if deleted.
  static std::string text_of(const stored_message& x) {
    return std::to_string(x.seq)
           + (x.version != 0 ? "v" + std::to_string(x.version) : "")
           + (x.deleted ? "x " : " ");
  }

  std::string page() {
    return page({.channel = a, .limit = 99});
  }

  std::string page(history_range range) {
    std::string res;
    for (const auto& x : read(std::move(range)).messages)
      res += text_of(x);
    return res;
  }

  /// Returns the next edit of a message. Each payload has its own request id.
  command::message_edit edit(message_seq seq, std::string_view payload) {
    auto x = at(seq);
    auto id = std::to_string(record::crc32c(as_bytes(payload)));
    return *edit_of(a, x, {payload, x.version, id});
  }

  command::messages_delete deletion(std::initializer_list<message_seq> seqs) {
    command::messages_delete res{a, {}};
    for (auto seq : seqs)
      res.messages.push_back(deletion_of(at(seq)));
    return res;
  }

  revision_page changes(change_number after, std::size_t limit,
                        const char* channel = "a") {
    return *storage::view_of(fetch_revisions{{2, channel}, after, limit, {}},
                             node.replica());
  }
};

} // namespace jindou::test
