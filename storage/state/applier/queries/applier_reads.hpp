#pragma once

#include "messages/catalog/look_up.hpp"
#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/state/applier/applier_checkpoints.hpp"
#include "storage/state/applier/query_runner.hpp"

#include <cstdint>
#include <utility>
#include <vector>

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

  /// Shape: `applier_options::team` is set.
  void start();

  void on_fetch_user(const fetch_user_ptr& x);
  void on_fetch_channel(const fetch_channel_ptr& x);
  void on_fetch_person(const fetch_person_ptr& x);
  void on_fetch_unopened(const fetch_unopened_ptr& x);
  void on_look_up(const look_up_ptr& x);
  void on_log_page(const log_page_request_ptr& what);
  void on_history(const history_request_ptr& what);
  void on_searched(const search_own& x);
  void on_fetch_entries(const fetch_entries_ptr& what);

  query_runner& queries() {
    return queries_;
  }

private:
  /// The receiver's code runs here, and must not inherit the rule for reads.
  template <class Fetch, class Value>
  void respond(const Fetch& what, Value&& x) const {
    if (queries_.must_repeat())
      return;
    const cached_reads::suspension may_wait;
    what.answer->answer(std::forward<Value>(x));
  }

  message_lifetimes* begin_step();
  void read_any(const look_up_ptr& x);
  jindou::result<user_view> user_view_of(const fetch_user& what);
  void read_history(const history_request_ptr& what);
  void on_fetch_reaction_news(const fetch_reaction_news& what);
  void on_fetch_chats(const fetch_chat_candidates& what);
  void on_fetch_chats(const fetch_ends& what);
  void on_fetch_chats(const fetch_listed_chats& what);
  void on_fetch_origins(const fetch_stream_origins& what);
  template <class Verdict, class Fetch>
  void check_messages(const Fetch& what);
  void on_fetch_access(const fetch_access& what);
  errc access_to(const channel_key& channel, const fetch_access& by);
  jindou::result<std::vector<named_value>>
  named_values_of(const fetch_named_values& what);
  void on_start_checkpoint(const start_checkpoint& what);
  template <class Fetch>
  void answer_in_steps(const Fetch& what);
  template <class Fetch>
  void answer_for_pushes(const Fetch& what);
  template <class Fetch>
  void answer_fetch(const Fetch& what, data_owner owner);

  applier_actor::pointer self_;
  const applier_options& options_;
  served_replicas& replicas_;
  applier_checkpoints& checkpoints_;
  query_runner queries_{self_, options_, replicas_};
  message_lifetimes lifetimes_;
  /// The snapshots that were installed when `lifetimes_` was last empty.
  std::uint64_t replacements_ = 0;
};

} // namespace jindou::storage
