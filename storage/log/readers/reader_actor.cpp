#include "storage/log/readers/reader_actor.hpp"

#include "messages/basics/assert.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"
#include "storage/log.hpp"
#include "storage/log/page_rows.hpp"
#include "storage/log/readers/history_part.hpp"
#include "storage/log/readers/read_entries.hpp"
#include "storage/log/readers/read_pages.hpp"
#include "storage/state/state.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <exception>

namespace jindou::storage {

namespace {

/// A reader copies this much in about half a millisecond. Other requests then
/// get a turn, so that a page of large messages does not delay them.
constexpr std::size_t page_bytes_per_step = 256 << 10;

} // namespace

reader_actor::behavior_type
reading(reader_actor::stateful_pointer<reader_state> self,
        reader_options options) {
  self->state.start(std::move(options));
  self->set_exception_handler([self](std::exception_ptr&) -> caf::error {
    self->state.fail(); // else its part of the reads goes to a dead actor
    return caf::exit_reason::unhandled_exception;
  });
  return {
    [self](const read_rows_ptr& x) { self->state.on_read(x); },
    [self](const read_entries_ptr& x) { self->state.on_read(*x); },
    [self](const log_page_request_ptr& x) { self->state.on_log_page(x); },
    [self](const read_pages_ptr& x) { self->state.on_read(x); },
    [self](const search_own_ptr& x) { self->state.on_search(x); },
    [self](atom::status) { return self->state.on_status(); },
  };
}

void reader_state::start(reader_options options) {
  options_ = std::move(options);
}

/// A page that lacks damaged messages goes on behind them: the applier knows
/// where.
void reader_state::on_read(const read_rows_ptr& rows) {
  auto& x = *rows;
  if (x.records.empty()) {
    ++reads_;
    options_.counters->add(counter::history_reads);
  }
  auto& request = *x.request;
  if (auto failure = read_step(x); failure != errc::none)
    return request.answer->answer(failure);
  if (x.records.size() < x.positions.size())
    return caf::send_as(caf::actor_cast<caf::actor>(self_->current_sender()),
                        reader_actor{self_}, rows);
  auto part = page_of(x);
  auto rest = rest_of(request.range, x.seqs, part.messages.size());
  add_part(request.so_far, std::move(part), request.range.which);
  if (!rest || request.so_far.missing.size() >= limits::history_rows_max)
    return request.answer->answer(std::move(request.so_far));
  request.range = *std::move(rest);
  self_->send(caf::actor_cast<applier_actor>(self_->current_sender()),
              x.request);
}

void reader_state::on_read(const read_entries& x) {
  ++reads_;
  auto& answer = *x.request->answer;
  auto found
    = options_.store->entries(x.places, x.request->bytes, *options_.damage);
  if (found)
    return answer.answer(*std::move(found));
  answer.answer(is_damage(found.error()) ? errc::corrupt
                                         : errc_of(found.error()));
}

void reader_state::on_read(const read_pages_ptr& x) {
  x->failed = !load_into_page_cache(x->pages);
  self_->send(caf::actor_cast<applier_actor>(self_->current_sender()), x);
}

std::string reader_state::on_status() const {
  return "reads " + std::to_string(reads_) + "\n";
}

errc reader_state::read_step(read_rows& x) {
  JINDOU_ASSERT(x.positions.size() == x.seqs.size());
  if (x.positions.size() > limits::history_rows_max)
    return errc::too_large;
  auto& memory = *options_.memory;
  if (memory.last() != memory_gate::level::normal) {
    options_.counters->add(counter::memory_rejections);
    return errc::busy;
  }
  auto bytes = scaled_to_memory(limits::history_bytes_max, memory.limit());
  for (auto& m : x.request->so_far.messages)
    bytes -= std::min(bytes, m.record.size());
  for (const auto& one : x.records)
    bytes -= std::min(bytes, one.size());
  if (x.revised_bytes > bytes)
    return errc::too_large;
  auto records
    = options_.store->records(std::span{x.positions}.subspan(x.records.size()),
                              bytes - x.revised_bytes, page_bytes_per_step);
  if (!records)
    return errc_of(records.error());
  std::size_t read_bytes = x.records.empty() ? x.revised_bytes : 0;
  for (auto& one : *records) {
    read_bytes += one.size();
    x.records.push_back(std::move(one));
  }
  memory.note(read_bytes);
  return errc::none;
}

history reader_state::page_of(const read_rows& x) {
  auto res = history_of(x.request->range.channel, x.seqs, x.records, x.revised);
  res.last_seq = x.last_seq;
  res.own_seq = x.own_seq;
  if (!res.missing.empty() && x.removals == options_.damage->removals())
    note_missing(x, res);
  return res;
}

/// Where the position itself is lost, the applier has said so.
void reader_state::note_missing(const read_rows& x, const history& part) {
  auto missing = part.missing.begin();
  for (std::size_t i = 0; i < x.seqs.size(); ++i) {
    if (missing == part.missing.end() || x.seqs[i] != *missing)
      continue;
    ++missing;
    if (x.positions[i] != 0)
      options_.damage->add({table::log,
                            static_cast<std::int64_t>(x.positions[i]),
                            words_of(x.request->range.channel, x.seqs[i])});
  }
}

void reader_state::on_log_page(const log_page_request_ptr& x) {
  if (auto done = read_page_rows(*options_.store, *x); !done)
    return x->answer->answer(errc_of(done.error()));
  self_->send(caf::actor_cast<applier_actor>(self_->current_sender()), x);
}

void reader_state::on_search(const search_own_ptr& x) {
  const auto& range = x->request->range;
  auto found = options_.store->last_of(x->positions, range.own_of);
  if (!found)
    return x->request->answer->answer(errc_of(found.error()));
  x->found = *found == 0 ? 0 : x->first + *found - 1;
  self_->send(caf::actor_cast<applier_actor>(self_->current_sender()), x);
}

void reader_state::fail() const {
  options_.fatal({fault::threw, 0, 0, "exception in a reader"});
}

errc reader_state::errc_of(const error& why) const {
  if (why.what == fault::locked)
    return errc::unavailable;
  if (why.what == fault::full)
    return errc::too_large;
  log().error("[history-read-failed] cannot read message history from the "
              "store, so the node stops ({}, sqlite {}): {}",
              to_string(why.what), why.sqlite_code, why.context);
  options_.fatal(why);
  return errc::disk_failed;
}

} // namespace jindou::storage
