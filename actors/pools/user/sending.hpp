#pragma once

#include "actors/pools/user/veto.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/user.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace jindou::actors {

class user_state;

/// Consecutive SENDs of one session on their way through the OnSend chain.
struct sending {
  std::uint64_t events() const {
    return frames.size();
  }

  /// Keeps the batches alive whose bytes the frames are views of.
  std::shared_ptr<const void> holder() const;

  /// Ends the batches but `rest`, of which events are left.
  void answer_all_but(const user_delivery_ptr& rest) const;

  /// Takes out a command that its handler responds to.
  void remove(std::size_t i) {
    items.erase(items.begin() + static_cast<std::ptrdiff_t>(i));
    frames.erase(frames.begin() + static_cast<std::ptrdiff_t>(i));
  }

  /// Whether a frame was handed on or answered.
  bool is_gone(std::size_t i) const {
    return i >= frames.size() || frames[i] == nullptr;
  }

  user_state* self = nullptr;
  /// The batch of the first frame, and those of the same session that this
  /// turn brought behind it.
  user_delivery_ptr from;
  std::vector<user_delivery_ptr> more;
  /// One frame of a run that failed: when it fails too, it is set aside.
  bool alone = false;
  /// Waited too long for an operator: it is only answered.
  bool late = false;
  /// Has asked for the view of its user: the answer holds for it, whatever has
  /// become of trust and versions since.
  bool asked = false;
  /// Ends the batches when it is through.
  bool last = true;
  std::shared_ptr<const session_identity> who;
  /// The last handler sets those to null that it has handed on or answered.
  std::vector<const wire::send_frame*> frames;
  std::vector<submit_item> items;
  mutable_block plain;
  /// Not null once the back end is asked; filled before the user is woken.
  std::shared_ptr<veto_verdicts> verdicts;
  /// The place in the chain of the handler that has asked for `verdicts`.
  std::size_t verdicts_at = 0;
  /// The items that mention all, and whose sender's role is still to be read.
  std::vector<std::size_t> needs_role;
  /// Not null while that is read for the last of them.
  std::shared_ptr<std::atomic<errc>> role_verdict;
  /// When the user turned to them, for `traces`.
  std::int64_t taken_us = 0;
  std::size_t at = 0;
};

/// Copies all payloads into a new `x.plain`, which the batches keep alive.
/// After `replace_payload`, call it while the new payload still exists, and
/// then call `check_limits`.
void own_payloads(sending& x);

/// Checks the signature of an encrypted SEND, and appends its plain payload.
errc decrypt_payload(const wire::send_frame& f, const session_identity& from,
                     byte_vector& to);

} // namespace jindou::actors
