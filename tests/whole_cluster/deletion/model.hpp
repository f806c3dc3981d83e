#pragma once

#include "tests/whole_cluster/timeline.hpp"

#include <cstddef>
#include <deque>
#include <map>
#include <string>

/// What the back end has done, and what follows from that by the manual. It
/// knows nothing of the nodes. Pure.
namespace jindou::whole::deletion {

/// A time that no run reaches. Unlike `never`, it can be part of a sum.
constexpr nanos far = std::chrono::years{50};

/// The wall clocks of the nodes are wrong by less than half of this.
constexpr nanos clock_error = 1h;

/// A call of the back end. One without status 200 may still have its effect.
struct attempt {
  nanos begin = far;
  nanos confirmed = far;

  bool is_tried() const {
    return begin != far;
  }

  bool is_confirmed() const {
    return confirmed != far;
  }
};

struct user {
  std::string uid;
  attempt token = {};
  /// The calls that add the user to each group.
  std::map<std::string, attempt> joins = {};
  attempt erasure = {};
};

struct room {
  /// The id of a group, or the uid of the peer of "ann".
  std::string id;
  nanos max_age = far;
  /// 0 means no limit.
  std::size_t max_count = 0;
  /// Null for a group.
  const user* peer = nullptr;
};

struct file;

struct post {
  /// The client message number.
  std::string number;
  const room* in = nullptr;
  const user* from = nullptr;
  nanos expires_after = far;
  const file* names = nullptr;
  /// True if the chat surely still held the file when the call was confirmed.
  bool uses_file = false;
  attempt sent = {};
  attempt recall = {};

  /// Returns the text of the message, which is in no other one.
  std::string marker() const {
    return "text-" + number + '.';
  }
};

/// An upload or a forward.
struct hold {
  const room* in = nullptr;
  bool is_tracked = true;
  attempt made = {};
};

struct file {
  std::string key;
  const user* from = nullptr;
  /// The first one is the upload.
  std::deque<hold> holds;
  /// A call of `/file/delete` for all holders.
  attempt deletion = {};
};

struct model {
  nanos delete_delay{};
  nanos unsent_age{};
  std::deque<user> users;
  std::deque<room> rooms;
  std::deque<post> posts;
  std::deque<file> files;

  /// These return the time before which the message must be in its chat, the
  /// hold must keep its file, and the file must be in the bucket.
  nanos needed_until(const post& x) const;
  nanos needed_until(const file& of, const hold& x) const;
  nanos needed_until(const file& x) const;

  /// True if the message must go without a further call, because it was due at
  /// `now`.
  bool is_due(const post& x, nanos now) const;

  /// The same for a file, which can still have to wait for its delays.
  bool is_due(const file& x, nanos now) const;
};

} // namespace jindou::whole::deletion
