#pragma once

#include "messages/chat/streams/fetch_answers.hpp"
#include "messages/chat/streams/stream_commands.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Writes and reads the tables of `answer_tables.hpp`.
namespace jindou::storage {

class message_lifetimes;

/// Keeps the rows of answers up to date for one log entry.
class answer_book {
public:
  answer_book(state& in, const record::head& head) : in_(in), head_(head) {
    // nop
  }

  /// Makes the channel's last message, `x`, an answer.
  /// Shape: `begin_stream` was called for it.
  result<void> begin(const channel& of, const command::append_message& x);

  /// Returns the answer that shows the streams `name`, which `x` changes.
  result<std::optional<keyed::answer_row>> find(const channel_row& of,
                                                const std::string& name,
                                                const command::event_put& x);

  /// Stores a sign of life, unless the last one is recent or `x` has ended.
  void renew(const keyed::answer_row& x, std::uint64_t timeout_ms);

  /// Lists `x` as ended, and asks for a trim of the log if one is due.
  result<void> end(const keyed::answer_row& x);

private:
  void put(keyed::answer_row x, bool is_ended);
  result<void> trim_if_due();

  state& in_;
  const record::head& head_;
};

/// Returns the streams of a message as readers get them. For an answer with one
/// end, they have `has_one_end` and are in the order of their start. `level` is
/// the feature level of the group.
result<std::vector<stream_state>>
streams_for_readers(keyed_tables& in, std::uint32_t level,
                    const channel_row& of, message_seq seq,
                    std::string_view client_msg_no);

/// For `lifetimes`, see `readable_seqs`.
result<listed_answers> view_of(const fetch_answers& what, state& of,
                               message_lifetimes* lifetimes = nullptr);

} // namespace jindou::storage
