#include "actors/chat/streams/inspection/stream_facts.hpp"

#include "actors/chat/history/inspection/message_tables.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/chat/streams/stream_result.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// The back end chooses the time of an event. A later one has no date format.
constexpr std::uint64_t year_10000_ms = 253'402'300'800'000;

struct stream_words {
  std::string_view state;
  std::string_view note;
};

stream_words words_for_stream(const stream_state& x) {
  if (x.is_stopped())
    return {"stopped", "The answer was stopped with /message/stop, for "
                       "example with the Stop button."};
  switch (x.status) {
  case stream_status::closed:
    return {"finished", "The back end has finished the answer."};
  case stream_status::error:
    return {"failed", "The back end has ended the answer with an error."};
  case stream_status::cancelled:
    return {"cancelled", "The back end has cancelled the answer."};
  default:
    return {"open", "The back end has not ended the answer yet."};
  }
}

/// A snapshot need not have a text. Then its JSON is the content.
std::string content_of_stream(const stream_state& x) {
  auto res = search::text_of_stream(x);
  if (res.empty())
    res = x.snapshot;
  return res;
}

} // namespace

streamed_answer::streamed_answer(std::vector<stream_state> all)
    : streams_(std::move(all)) {
  for (const auto& x : streams_) {
    const auto finishes = x.key == finish_stream && !x.has_had_private_event();
    if (x.is_stopped() || (finishes && !end_.is_stopped())) {
      end_.status = finishes ? stream_status::closed : x.status;
      end_.event_id = x.event_id;
      end_.occurred_at = x.occurred_at;
    }
  }
  std::erase_if(streams_, [](const auto& x) { return x.key == finish_stream; });
  if (const auto* shown = shown_among(streams_)) {
    const auto at = streams_.begin() + (shown - streams_.data());
    std::rotate(streams_.begin(), at, at + 1);
  }
  if (streams_.empty())
    streams_.emplace_back().key = main_stream;
}

void streamed_answer::add_state(table& to, std::size_t index) const {
  const auto& x = streams_.at(index);
  const auto& last = has_ended(x.status) ? x : end_;
  const auto words = words_for_stream(last);
  const auto ended = last.occurred_at < year_10000_ms ? last.occurred_at : 0;
  to.facts.insert(
    to.facts.end(),
    {{"stream", std::string{words.state}},
     {"stream_ended", unless_zero(ended), kind::time},
     {"stream_size", std::to_string(content_of_stream(x).size()), kind::bytes},
     {"stream_private", x.has_had_private_event() ? "yes" : "no"},
     {"streams", std::to_string(count()), kind::number}});
  to.notes.emplace_back(words.note);
}

bool streamed_answer::add_text(table& to, std::size_t index, std::size_t offset,
                               std::size_t bytes_max) const {
  const auto& x = streams_.at(index);
  const auto whole = content_of_stream(x);
  if (offset > whole.size())
    return false;
  to.facts.insert(to.facts.end(),
                  {{"stream_number", std::to_string(index + 1), kind::number},
                   {"stream_key", x.key},
                   {"stream_error", x.error}});
  auto part = part_at(whole, offset, bytes_max);
  to.facts.insert(to.facts.end(),
                  {{"stream_offset", std::to_string(offset), kind::number},
                   {"stream_encoding", std::move(part.encoding)},
                   {"stream_text", std::move(part.text)},
                   {"stream_next", unless_zero(part.next)}});
  if (part.next != 0)
    to.notes.push_back("For the rest of the text, use --stream "
                       + std::to_string(index + 1) + " --offset "
                       + std::to_string(part.next) + ".");
  else if (index + 1 < count())
    to.notes.push_back("For the next stream of this message, use --stream "
                       + std::to_string(index + 2) + ".");
  return true;
}

} // namespace jindou::actors::inspection
