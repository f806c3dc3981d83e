#pragma once

#include "messages/log/queries/look_up.hpp"
#include "storage/state/applier/applier_checkpoints.hpp"
#include "storage/state/reads/message_lifetimes.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>

namespace jindou::storage {

/// Handles the applier's read requests for the applied state. Each request gets
/// exactly one response.
class applier_reads {
public:
  applier_reads(applier_actor::pointer self, const applier_options& options,
                served_replicas& replicas, applier_checkpoints& checkpoints)
      : self_(self),
        options_(options),
        replicas_(replicas),
        checkpoints_(checkpoints) {
    // nop
  }

  void on_fetch_user(const fetch_user& what);
  void on_fetch_channel(const fetch_channel& what);
  void on_fetch_person(const fetch_person& what);
  void on_fetch_unopened(const fetch_unopened& what);
  void on_look_up(const look_up_ptr& x);
  void on_log_page(const log_page_request_ptr& what);
  void on_history(const history_request_ptr& what);
  void on_searched(const search_own& x);
  void on_fetch_entries(const fetch_entries_ptr& what);

  /// Runs the next step of the oldest paused request, if there is one.
  void resume();

  /// Forgets what was read from a replica that a snapshot has replaced.
  void replaced() {
    lifetimes_.clear();
  }

private:
  using clock = std::chrono::steady_clock;

  /// A request that needs more message lifetimes than one step may read.
  struct paused_read {
    clock::time_point since;
    std::function<void()> repeat;
  };

  message_lifetimes* begin_step();
  void pause(std::function<void()> repeat);
  void on_fetch_ends(const fetch_ends& what);
  void on_fetch_origins(const fetch_stream_origins& what);
  template <class Verdict, class Fetch>
  void check_messages(const Fetch& what);
  void on_fetch_access(const fetch_access& what);
  errc access_to(const channel_key& channel, const fetch_access& by);
  void on_fetch_named_values(const fetch_named_values& what);
  void on_start_checkpoint(const start_checkpoint& what);
  template <class Fetch>
  void answer_in_steps(const Fetch& what);
  template <class Fetch>
  void answer_for_pushes(const Fetch& what);
  const reader_actor& next_reader();
  template <class Fetch>
  void answer_fetch(const Fetch& what, data_owner owner);

  applier_actor::pointer self_;
  const applier_options& options_;
  served_replicas& replicas_;
  applier_checkpoints& checkpoints_;
  std::size_t next_reader_ = 0;
  message_lifetimes lifetimes_;
  std::deque<paused_read> paused_;
  /// When the request that `resume` is running was first paused.
  std::optional<clock::time_point> resumed_since_;
};

} // namespace jindou::storage
