#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <span>
#include <utility>
#include <vector>

namespace jindou::actors {

/// The type of a trace record. The values exist only in memory, so they can be
/// renumbered.
enum class trace_event : std::uint8_t {
  read,      ///< A SEND arrived on a socket, or a message arrived over HTTP.
  submitted, ///< The user actor passed the message to the channel actor.
  proposed,  ///< The channel actor proposed the message to the Raft log.
  answered,  ///< The sender got its response.
  pushed,    ///< A pusher pushed the message to the listed connections.
  push_full, ///< The queue of a pusher was full.
  written,   ///< A connection has written all of its pending output.
  too_slow,  ///< A connection is closed because its client reads too slowly.
  acked,     ///< A RECVACK arrived.
  resent,    ///< A RECV was sent again.
  opened,    ///< A client logged in on a connection.
  closed,    ///< A connection was closed.
  joined,    ///< A command adds users who are not subscribers of a channel.
  left,      ///< A command removes users who are subscribers of a channel.
  reset,     ///< A command replaces more subscribers than a record can name.
  gap,       ///< The records about earlier messages are incomplete.
  late,      ///< A message was stored after its sender got an error.
  marks,     ///< A SEND was the command `markRead`, and so no message.
};

/// One trace record. Its content is a sequence of 64-bit words, whose meaning
/// depends on the event type.
struct trace {
  trace_event what = trace_event::read;
  /// The time of the event on the steady clock.
  std::int64_t at_us = 0;
  std::span<const std::uint64_t> words;
};

/// Stores short trace records within a memory limit. Each writing thread
/// appends to its own chunk, and gets a new chunk when that one is full. At the
/// limit, the chunk that became full first is dropped, no matter which thread
/// wrote it. So there is one point in time after which no record is missing.
class trace_memory {
public:
  /// The number of 64-bit words of trace data in one memory chunk. With this
  /// value, a chunk takes 64 KiB including its other members.
  static constexpr std::size_t chunk_words = 8'190;

  struct chunk {
    /// The number of words written. These words never change again.
    std::atomic<std::size_t> used{0};
    std::int64_t last_us = 0;
    /// Not initialised, so that the memory is not touched before its first use.
    std::array<std::uint64_t, chunk_words> words;
  };
  using chunk_ptr = std::shared_ptr<chunk>;

  /// If `bytes_max` is 0, tracing is disabled.
  explicit trace_memory(std::size_t bytes_max);
  trace_memory(const trace_memory&) = delete;
  trace_memory& operator=(const trace_memory&) = delete;

  bool is_on() const {
    return chunks_max_ > 0;
  }

  /// Appends a record of `n` words. `fill` gets a pointer to the first word and
  /// must write all of them. Any thread may call this.
  /// Shape: `is_on()` is true, and `n` is at most `words_max`.
  template <class Fill>
  void put(trace_event what, std::int64_t at_us, std::size_t n, Fill fill) {
    auto& to = space_for(n + 1);
    auto used = to.used.load(std::memory_order_relaxed);
    auto* first = to.words.data() + used;
    *first = head_of(what, at_us, n);
    fill(first + 1);
    to.last_us = at_us;
    to.used.store(used + 1 + n, std::memory_order_release);
  }

  /// The maximum number of words in one record.
  static constexpr std::size_t words_max = 2'047;

  /// A snapshot of the trace memory for a reader. The snapshot keeps its chunks
  /// of records alive, even if the trace memory drops them.
  struct view {
    std::vector<std::shared_ptr<const chunk>> chunks;
    /// The index in `chunks` of the first chunk that was not full yet.
    std::size_t open = 0;
    /// No record after this time (steady clock) has been dropped.
    std::int64_t exact_since_us = 0;

    /// Calls `f(trace)` for each record, chunk by chunk. The records of one
    /// thread come in order, but there is no order between threads. Records
    /// older than `since_us` may be skipped.
    template <class F>
    void for_each(F f, std::int64_t since_us = 0) const {
      for (std::size_t c = 0; c < chunks.size(); ++c) {
        auto& x = chunks[c];
        if (c < open && x->last_us < since_us)
          continue;
        auto used = x->used.load(std::memory_order_acquire);
        for (std::size_t i = 0; i < used;) {
          auto head = x->words[i];
          auto n = static_cast<std::size_t>(head >> 5 & words_max);
          f(trace{static_cast<trace_event>(head & 0x1f),
                  static_cast<std::int64_t>(head >> 16),
                  std::span{x->words.data() + i + 1, n}});
          i += n + 1;
        }
      }
    }
  };
  view look() const;

private:
  /// One thread's reference to the memory chunk into which it writes trace
  /// records. `owner` identifies the `trace_memory` that the chunk belongs to.
  struct cursor {
    std::uint64_t owner = 0;
    chunk_ptr to;
  };

  static cursor& mine() {
    thread_local cursor one;
    return one;
  }

  static std::uint64_t head_of(trace_event what, std::int64_t at_us,
                               std::size_t n) {
    return static_cast<std::uint64_t>(at_us) << 16 | n << 5
           | static_cast<std::uint64_t>(what);
  }

  chunk& space_for(std::size_t n) {
    auto& x = mine();
    if (x.owner != number_
        || x.to->used.load(std::memory_order_relaxed) + n > chunk_words)
      turn_over(x);
    return *x.to;
  }

  void turn_over(cursor& x);

  const std::size_t chunks_max_;
  /// The unique id of this object. Each thread stores it with its current
  /// chunk, to know which trace memory the chunk belongs to. An id is never
  /// reused.
  const std::uint64_t number_;
  mutable std::mutex mx_;
  std::vector<chunk_ptr> open_;
  // The full chunks, in the order in which they became full.
  std::deque<chunk_ptr> full_;
  std::int64_t exact_since_us_;
};

} // namespace jindou::actors
