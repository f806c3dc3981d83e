#pragma once

#include "actors/basics/recording/hold.hpp"
#include "actors/pools/resident.hpp"
#include "actors/pools/user/event_queue.hpp"
#include "actors/pools/user/logins/device_sessions.hpp"
#include "actors/pools/user/logins/login.hpp"
#include "actors/pools/user/sending.hpp"
#include "actors/pools/user/subscriptions.hpp"
#include "actors/pools/user/user_options.hpp"
#include "actors/pools/user/user_slots.hpp"
#include "messages/actors.hpp"
#include "messages/log/queries/data_owner.hpp"
#include "messages/scheduling/memory_hints.hpp"

#include <cstdint>
#include <forward_list>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace jindou::actors {

class read_marks;
class user_state;
using user_pointer = resident_pointer<user_actor, user_state>;

/// All sessions of one uid and the rules for what they ask.
///
/// Events are handled in the order in which they came. One that needs a view
/// which is not there yet stops the queue until the answer arrives. While
/// the back end decides about a SEND, API calls go ahead of the other events.
class user_state {
public:
  /// Gives this actor its name in logs and in the shell.
  static constexpr const char* name = "jindou.user";

  user_state();
  ~user_state();

  void start(user_pointer self, user_services_ptr services, std::string uid);
  void on_delivery(const user_delivery_ptr& x);
  void on_subscribed(const subscribed& x);
  void on_fetched(const user_fetched& x);
  void on_applied(const applied_ptr& x);
  void on_tick();
  void on_idle();
  std::string on_status() const;

  /// Works off what waits, unless this turn brings more. Every message ends
  /// with it: whichever is the last of a turn finds all that came before.
  void work();

  // -- handlers of the Connect chain ------------------------------------------
  static step fetch_login_view(login& x);
  static step authenticate_login(login& x);
  static step agree_on_keys(login& x);
  static step settle_conflicts(login& x);
  static step establish(login& x);

  // -- handlers of the OnSend chain -------------------------------------------
  static step check_send_ban(sending& x);
  static step check_rates(sending& x);
  static step decrypt(sending& x);
  static step check_limits(sending& x);
  static step ask_back_end(sending& x);
  static step submit(sending& x);

private:
  friend class jwt_handler;
  friend class moderation_handler;
  friend class mark_handler;
  friend class watch_handler;

  /// A device record under way.
  struct pending_token {
    user_delivery_ptr from;
    const set_token* order = nullptr;
    std::int64_t since_ms = 0;
    std::int64_t began_ns = 0;
  };

  pace pace_of_next() const;
  bool handle_next();
  void handle(const user_delivery_ptr& from, const user_event& event);
  void collect_sends(pace pace);
  void run_login();
  void run_sending();
  void close_session(const user_delivery& from);
  void write_token(const user_delivery_ptr& from, const set_token& x);
  void recv_acks(const user_delivery& from, const wire::recvack_frame* first);
  result<std::uint64_t> propose_all(const std::vector<command::any>& commands,
                                    std::optional<data_owner> owner = {},
                                    write_deadline deadline
                                    = no_write_deadline);
  std::size_t admitted(std::string_view ip, std::size_t n);
  void subscribe(const user_delivery_ptr& from, const sub_request& x);
  void unsubscribe_all(const session_ptr& who);
  void on_failure(std::string_view why);
  void try_one_by_one(const sending& failed);
  void set_aside(const sending& failed, std::string_view why);
  void end_named(const end_sessions& which);
  void fetch_view(int device_flag);

  // Each SEND reads these. They stay together, within `hot_actor_bytes`.
  user_pointer self_ = nullptr;
  std::string uid_;
  event_queue queue_;
  /// At most one of them waits for a view.
  std::unique_ptr<login> login_;
  std::unique_ptr<sending> sending_;
  /// Frames of a run that failed, in front of all others.
  std::forward_list<std::unique_ptr<sending>> retries_;
  /// Null until this user acknowledges a command.
  std::unique_ptr<read_marks> marks_;
  std::uint64_t flags_version_ = 0;
  std::uint32_t channel_flags_ = 0;
  user_slots slots_;
  bool have_flags_ = false;
  bool fetching_ = false;
  errc fetch_error_ = errc::none;
  user_services_ptr services_;
  token_bucket bucket_;

  device_sessions sessions_;
  subscriptions subscriptions_;
  std::uint64_t last_request_ = 0;
  /// The read that counts, and when it was asked for; an older one was for
  /// another login.
  std::uint64_t awaited_ = 0;
  std::int64_t asked_ms_ = 0;
  std::map<std::uint64_t, pending_token> tokens_;
};

/// Adds what a user actor reads through the pointers of a batch.
void add_memory_of(const user_batch& x, scheduling::memory_hints& to);

/// Creates the behavior of one USER.
user_actor::behavior_type user(user_pointer self, user_services_ptr services,
                               std::string uid);

} // namespace jindou::actors
