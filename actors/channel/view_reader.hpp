#pragma once

#include "actors/handler_chain.hpp"
#include "messages/raft/cluster.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace jindou::actors {

/// Reads the applied state for one channel, one read at a time, and knows
/// whether what it has read may be used for an event that came at `arrived_ns`:
/// if it was asked for later than that, or if its group is trusted and the
/// version of its slot has not moved. To ask returns what a handler says
/// meanwhile: `retry`, or `stop` if that read has failed since the event came.
class view_reader {
public:
  /// The answers go to `asker`, which brings them to `settle`. It is told every
  /// change of its `own` lists, and none of those of its base.
  void start(channel_actor::pointer asker, const slot_map& slots, bool own) {
    asker_ = asker;
    slots_ = &slots;
    own_ = own;
  }

  /// Says `next` if record and lists of `key` may be used, or asks.
  step need_lists(const channel_key& key, std::int64_t arrived_ns);

  step ask_last_seq(const channel_key& key, std::int64_t arrived_ns) {
    return ask_channel(key, true, arrived_ns);
  }

  /// What the lists of `owner` say of `sender`; null: they must be asked.
  const person_view* person(std::string_view owner, std::string_view sender,
                            std::int64_t arrived_ns) const;
  step ask_person(std::string_view owner, std::string_view sender,
                  std::int64_t arrived_ns);

  /// Whether the system accounts that this node knows from now on are in force.
  bool knows_accounts(std::int64_t arrived_ns) const;
  step ask_accounts(std::int64_t arrived_ns);

  void settle(const channel_fetched& x);
  void settle(const person_fetched& x);

  /// The lists have come without a question.
  void given_lists(std::uint64_t version) {
    loaded_ = true;
    lists_.version = version;
  }

  bool has_lists() const {
    return loaded_;
  }

  bool busy() const {
    return busy_;
  }

private:
  /// When a view was asked for, and the version of its slot before that.
  struct asked {
    std::uint64_t version = 0;
    std::int64_t at_ns = 0;
  };

  struct cached_person {
    asked as_of;
    person_view view;
  };

  /// A read, by the hash of its channel.
  struct read {
    std::uint64_t hash = 0;
    std::int64_t at_ns = 0;
  };

  std::uint64_t version_of(std::uint64_t hash) const {
    return slots_->cache_validity->version_of(slot_of(hash));
  }

  bool holds(std::uint64_t hash, asked as_of, std::int64_t arrived_ns) const;
  step ask_channel(const channel_key& key, bool last_seq_only,
                   std::int64_t arrived_ns);
  step begin_read(std::uint64_t hash, std::int64_t arrived_ns);
  asked end_read(std::uint64_t version, errc outcome);

  channel_actor::pointer asker_ = nullptr;
  const slot_map* slots_ = nullptr;
  bool own_ = true;
  bool loaded_ = false;
  bool busy_ = false;
  asked lists_;
  read begun_;
  read failed_;
  /// What the person in the id says, by sender.
  std::map<std::string, cached_person, std::less<>> persons_;
};

} // namespace jindou::actors
