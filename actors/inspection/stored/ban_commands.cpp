#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/member_commands.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/hash.hpp"
#include "messages/limits.hpp"
#include "messages/log/command.hpp"
#include "messages/log/look_up.hpp"

#include <memory>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Sets or clears the flag `ban` of a user with the steps of `/channel/info`.
/// That call replaces all flags, so this class reads them first. Each step
/// starts the next one, on any thread.
class ban_change : public std::enable_shared_from_this<ban_change> {
public:
  ban_change(node_parts of, std::string uid, bool ban, reply_ptr<table> answer)
      : of_(std::move(of)),
        record_{channel_type::person, std::move(uid)},
        ban_(ban),
        answer_(std::move(answer)) {
    // nop
  }

  void start(const request& asked) {
    catch_up(of_, asked, {key_hash()}, [self = shared_from_this()](bool stale) {
      if (!stale)
        return self->read_flags();
      self->answer_->answer(
        ended(outcome::failed, "nothing was changed, because the Raft group of "
                               "this user has no leader or this node lags"));
    });
  }

private:
  std::uint64_t key_hash() const {
    return hash_of_channel(record_.type, record_.id);
  }

  void fail(errc why) {
    answer_->answer(
      ended(outcome::failed, "the change may not have taken effect ("
                               + std::string{to_string(why)}
                               + "). Run the command again."));
  }

  /// Returns a reply that continues with `step`, or fails the command.
  reply_ptr<void> then(void (ban_change::*step)()) {
    return make_reply<void>(
      [self = shared_from_this(), step](const result<void>& done) {
        if (done)
          (*self.*step)();
        else
          self->fail(done.error());
      });
  }

  void read_flags() {
    browse query{browse::subject::channel, record_};
    query.answer = make_reply<browsed>(
      [self = shared_from_this()](const result<browsed>& x) {
        if (!x)
          return self->fail(x.error());
        self->write_flags(x->channels.empty() ? 0 : x->channels.front().flags);
      });
    of_.look_up(std::make_shared<look_up>(look_up{std::move(query)}));
  }

  void write_flags(std::uint32_t old) {
    namespace flags = command::channel_flags;
    changed_ = ((old & flags::ban) != 0) != ban_;
    // An earlier attempt may have failed after its write, so the other steps
    // run in any case.
    if (!changed_)
      return close_sessions();
    channel_order order{record_, event_type::channel_update, {}, {}};
    order.commands.emplace_back(
      command::channel_put{record_, (old ^ flags::ban) | flags::exists, false});
    order.answer = make_reply<std::vector<command::applied>>(
      [next = then(&ban_change::close_sessions)](
        const result<std::vector<command::applied>>& x) {
        if (!x)
          return next->answer(x.error());
        const auto e = x->empty() ? errc::lost : x->front().error;
        next->answer(e == errc::none ? result<void>{} : e);
      });
    auto failed = [to = order.answer](channel_batch&, errc e) {
      if (e != errc::none)
        to->answer(e);
    };
    of_.deliver_channel(std::make_shared<channel_delivery>(
      channel_batch{std::move(order)}, 1, std::move(failed)));
  }

  void close_sessions() {
    if (!ban_)
      return wait_for_all_nodes();
    end_sessions event;
    event.why = wire::reason::ban;
    event.answer = then(&ban_change::wait_for_all_nodes);
    auto failed = [to = event.answer](user_batch&, errc e) {
      if (e != errc::none)
        to->answer(e);
    };
    user_batch batch;
    batch.uid = record_.id;
    batch.events.emplace_back(std::move(event));
    of_.deliver_user(
      std::make_shared<user_delivery>(std::move(batch), 1, std::move(failed)));
  }

  void wait_for_all_nodes() {
    if (!of_.slots || !of_.slots->barrier)
      return finish();
    auto x = std::make_shared<barrier>();
    x->groups = {of_.slots->group_of_hash(key_hash())};
    x->in_force = true;
    x->answer = then(&ban_change::finish);
    of_.slots->barrier(std::move(x));
  }

  void finish() {
    table res;
    res.facts = {{"uid", record_.id},
                 {"ban", yes_or_no(ban_)},
                 {"changed", yes_or_no(changed_)}};
    answer_->answer(std::move(res));
  }

  node_parts of_;
  channel_key record_;
  bool ban_;
  bool changed_ = false;
  reply_ptr<table> answer_;
};

void answer_ban(const node_parts& of, const request& asked, bool ban,
                const reply_ptr<table>& answer) {
  std::string uid{read_uid(asked.arguments[0])};
  // With an `@`, the flag would be set on the chat between two users.
  if (uid.empty() || uid.size() > limits::name_bytes_max
      || has_special_characters(uid) || is_command_channel(uid))
    return answer->answer(ended(
      outcome::usage, "a uid has 1 to " + std::to_string(limits::name_bytes_max)
                        + " bytes, has no @, # or &, and does not end in "
                          "____cmd"));
  if (of.receives_move())
    return answer->answer(ended(
      outcome::failed, "this node only receives a move from WuKongIM v2"));
  std::make_shared<ban_change>(of, std::move(uid), ban, answer)->start(asked);
}

} // namespace

void add_ban_commands(registry& to, const node_parts& of) {
  for (const auto ban : {true, false}) {
    shell_command x;
    x.name = ban ? "ban" : "unban";
    x.needs = role::operate;
    x.usage = "UID";
    x.sentence = ban ? "Close all sessions of a user and reject new logins"
                     : "Let a banned user log in again";
    x.example = ban ? "ban mallory" : "unban mallory";
    x.arguments_min = 1;
    x.arguments_max = 1;
    x.run = [of, ban](const request& r, const reply_ptr<table>& answer) {
      answer_ban(of, r, ban, answer);
    };
    to.add(std::move(x));
  }
}

} // namespace jindou::actors::inspection
