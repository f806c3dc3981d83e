#pragma once

#include "tests/whole_cluster/deletion/calls.hpp"
#include "tests/whole_cluster/deletion/surroundings.hpp"
#include "tests/whole_cluster/site.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>

namespace jindou::whole::deletion {

/// The simulated back end and its users. It records all calls in the model. The
/// users "ann" and "ben" stay. Guests come, and are erased later.
class chat_service {
public:
  chat_service(timeline& time, site& nodes, surroundings& around, model& book)
      : time_(time), nodes_(nodes), around_(around), book_(book) {
    // nop
  }

  /// Makes the groups, their policies and the first users. One-to-one chats
  /// follow the option `retention.max-age`. Returns false if a call fails.
  bool set_up(nanos default_age);

  /// Makes one random call at a random node.
  void act();

  /// Stops using the uid of the guest, and adds a new one.
  void replace_guest();

  /// Starts the erasure of former guests, unless it is confirmed already.
  /// Shape: all calls that name them have ended.
  void erase_former_guests();

  /// Changes a list of a group, and kills the node after the first step.
  void interrupt_a_change();

private:
  template <class List>
  auto& pick(List& of, std::size_t among_last = SIZE_MAX) {
    return of[of.size() - 1 - time_.below(std::min(of.size(), among_last))];
  }

  void try_call(attempt& x, const std::string& path, const json& body,
                json_taker take = nullptr, member* at = nullptr);
  user& add_user(std::string uid);
  void join(user& who, const room& group, member* at = nullptr);
  const room& any_group();
  const user& any_sender();
  void send(const room& in, const user& from, const file* names,
            const hold* by);
  void send_text();
  void send_file();
  void recall();
  void upload();
  void forward();
  void delete_file();

  timeline& time_;
  site& nodes_;
  surroundings& around_;
  model& book_;
  nanos default_age_{};
  user* guest_ = nullptr;
  const room* guest_chat_ = nullptr;
  std::deque<user*> former_guests_;
  /// The member whom `interrupt_a_change` has added, and has not denied yet.
  user* newcomer_ = nullptr;
};

} // namespace jindou::whole::deletion
