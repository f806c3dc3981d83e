#pragma once

#include "actors/pools/pusher/recent_revisions.hpp"
#include "actors/pools/pusher/recv_writer.hpp"
#include "messages/pools/push.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

namespace jindou::actors {

/// Encodes one round of a chat for its watchers, a slice of them at a time.
/// Each watcher gets one block. Watchers who see the same and use no encryption
/// share that block.
class round_writer {
public:
  using offer_fun = std::function<void(const watcher&, const watched_frames&)>;

  /// `x` must have contents and watchers.
  round_writer(watcher_round x, std::int64_t now_ms);

  /// Applies the edits and deletions that the round has missed.
  void revise(recent_revisions& by, std::int64_t now_ms);

  /// Calls `offer` for those watchers of the next slice who get something.
  void write_slice(recv_writer& with, const offer_fun& offer);

  bool is_done() const {
    return rest_.empty();
  }

private:
  /// Watchers of one kind get the same frames, apart from the encryption.
  struct kind {
    recv_writer::dialect spoken;
    bool wants_updates = false;

    friend bool operator==(const kind&, const kind&) = default;
  };

  struct encoding {
    kind of;
    shared_bytes skip_notice;
    std::optional<watched_frames> shared;
  };

  encoding& encoding_for(const watcher& x);
  bool can_share(const watcher& x) const;
  bool gets(const watcher& x, std::size_t index) const;
  std::vector<watched_frames> encode(recv_writer& with,
                                     std::span<const watcher* const> all);

  watcher_round round_;
  std::span<const watcher> rest_;
  std::int64_t began_ms_;
  std::vector<encoding> encodings_;
};

} // namespace jindou::actors
