#pragma once

#include "actors/handler_chain.hpp"
#include "messages/cluster.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace jindou::actors {

/// Reads the applied state for one channel, one read at a time, and knows
/// whether what it has read still holds. To ask returns what a handler says
/// meanwhile: `retry`, or `stop` once behind a read that has failed.
class view_reader {
public:
  /// The answers go to `asker`, which brings them to `settle`.
  void start(channel_actor::pointer asker, const slot_map& slots) {
    asker_ = asker;
    slots_ = &slots;
  }

  /// Whether record and lists of `key` are as they were read. A channel's `own`
  /// change only through its actor; those of its base change elsewhere.
  bool has_view(const channel_key& key, bool own) const;

  /// What the lists of `owner` say of `sender`; null: they must be asked.
  const person_view* person(std::string_view owner,
                            std::string_view sender) const;

  step ask_channel(const channel_key& key, bool last_seq_only);
  step ask_person(std::string_view owner, std::string_view sender);
  void settle(const channel_fetched& x);
  void settle(const person_fetched& x);

  /// Has record and lists read again.
  void forget_view() {
    loaded_ = false;
  }

  /// For who has not waited for the read that failed.
  void forget_failure() {
    failed_ = false;
  }

  bool busy() const {
    return busy_;
  }

private:
  struct cached_person {
    std::uint64_t version = 0;
    person_view view;
  };

  std::uint64_t version_of(std::uint64_t hash) const {
    return slots_->standing->version_of(slot_of(hash));
  }

  channel_actor::pointer asker_ = nullptr;
  const slot_map* slots_ = nullptr;
  bool loaded_ = false;
  bool busy_ = false;
  bool failed_ = false;
  std::uint64_t version_ = 0;
  /// What the person in the id says, by sender.
  std::map<std::string, cached_person, std::less<>> persons_;
};

} // namespace jindou::actors
