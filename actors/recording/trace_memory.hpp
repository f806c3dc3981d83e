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

/// What happened. Only in memory: may be renumbered.
enum class trace_event : std::uint8_t {
  read,      ///< a SEND came from a socket, or a message over HTTP
  submitted, ///< its user handed it to the channel
  proposed,  ///< the channel gave it to the log
  answered,  ///< the sender has its answer
  pushed,    ///< a pusher wrote it for these connections
  push_full, ///< the queue of a pusher was full
  written,   ///< a connection has nothing left to write
  too_slow,  ///< a connection is closed since it reads too slowly
  acked,     ///< a RECVACK came
  resent,    ///< a RECV was written once more
  opened,    ///< a connection logged in
  closed,    ///< a connection ended
  joined,    ///< users became subscribers
  left,      ///< users are subscribers no more
  left_all,  ///< the list of subscribers was emptied
  late,      ///< stored after its sender was answered with another id
};

/// One record, as it stands in memory.
struct trace {
  trace_event what = trace_event::read;
  /// Steady clock.
  std::int64_t at_us = 0;
  std::span<const std::uint64_t> words;
};

/// Rings of short records, one per thread that writes any. Their chunks are
/// taken as they fill; when all together have as many bytes as they may, the
/// chunk that was full first goes, whoever wrote it: so there is one moment
/// since which everything is remembered.
class trace_memory {
public:
  /// 64 KiB with its head.
  static constexpr std::size_t chunk_words = 8'190;

  struct chunk {
    /// Words below it stand for good.
    std::atomic<std::size_t> used{0};
    std::int64_t last_us = 0;
    std::array<std::uint64_t, chunk_words> words; // not touched before
  };
  using chunk_ptr = std::shared_ptr<chunk>;

  /// 0 bytes: remembers nothing.
  explicit trace_memory(std::size_t bytes_max);
  trace_memory(const trace_memory&) = delete;
  trace_memory& operator=(const trace_memory&) = delete;

  bool is_on() const {
    return chunks_max_ > 0;
  }

  /// Writes a record of `n` words, which `fill` writes. Any thread.
  /// Shape: `is_on`, `n` is at most `words_max`.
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

  /// Words of one record.
  static constexpr std::size_t words_max = 2'047;

  /// What is remembered now. Chunks stay as long as they are held.
  struct view {
    std::vector<std::shared_ptr<const chunk>> chunks;
    /// The first of them that were not full.
    std::size_t open = 0;
    /// Everything that happened later is there.
    std::int64_t exact_since_us = 0;

    /// Calls `f(trace)` for each record: in order for each thread, chunk by
    /// chunk. What is older than `since_us` may be left out.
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
  /// Where this thread writes, and for whom.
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
  /// Names this memory in the threads; never given again.
  const std::uint64_t number_;
  mutable std::mutex mx_;
  std::vector<chunk_ptr> open_;
  std::deque<chunk_ptr> full_; // in the order in which they became so
  std::int64_t exact_since_us_;
};

} // namespace jindou::actors
