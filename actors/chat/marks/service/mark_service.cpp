#include "actors/chat/marks/service/mark_service.hpp"

#include "actors/chat/marks/service/mark_steps.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace jindou::actors {

namespace {

/// The applier reads the facts of this many marks in about a millisecond.
constexpr std::size_t marks_per_query = 64;

/// An overloaded node holds each command for up to 3 seconds. This is enough
/// for the marks of 6,000 messages a second, and takes up to 50 MB.
constexpr std::size_t open_marks_max = 100'000;

/// Returns the changes whose notice `unreadClear` would tell the connection
/// nothing new, because it has read these chats to the end.
std::vector<chat_change> full_readings(const mark_command& x,
                                       std::span<const mark_facts> facts) {
  std::vector<chat_change> res;
  for (std::size_t i = 0; i < facts.size(); ++i)
    if (const auto own = conversation_mark_of(x.uid, x.marks[i], facts[i]);
        own && !own->opens && own->read_seq == facts[i].last_seq)
      res.push_back({chat_change::kind::reading, own->channel, x.uid});
  return res;
}

} // namespace

mark_service::mark_service(service_context& context, mark_options options)
    : context_(context),
      options_(std::move(options)),
      queue_(std::make_shared<mark_queue>(context.call(), context.gate(),
                                          pace_of_commands)) {
  // nop
}

/// The commands in progress have failed, so their changes need notices.
mark_service::~mark_service() {
  options_.tell_notices({.clears = true});
  context_.set_backlog(0);
}

std::size_t mark_service::weight_of(const mark_command& x) {
  return std::max<std::size_t>(x.marks.size(), 1);
}

void mark_service::take(mark_command x) {
  if (open_marks_ >= open_marks_max)
    return x.answer->answer(errc::busy);
  open_marks_ += weight_of(x);
  x.number = commands_.begin();
  collected_.push_back(std::move(x));
  if (!collects_)
    run_round();
}

void mark_service::run_round() {
  context_.set_backlog(open_marks_);
  collects_ = !collected_.empty();
  if (!collects_)
    return;
  load_.note(work_done(*options_.stats), context_.now());
  const auto round = mark_round_at(load_.level(), collected_.size());
  queue_->change_pace(round.pace);
  std::vector<mark_command> some;
  std::size_t marks = 0;
  for (auto& x : std::exchange(collected_, {})) {
    if (marks >= marks_per_query) {
      context_.start(read_and_store(std::exchange(some, {})));
      marks = 0;
    }
    marks += weight_of(x);
    some.push_back(std::move(x));
  }
  context_.start(read_and_store(std::move(some)));
  context_.gate()->post_after(round.time, [this] { run_round(); });
}

waiting<void> mark_service::read_and_store(std::vector<mark_command> all) {
  fetch_mark_facts query{{}, options_.members_max, {}};
  for (const auto& x : all)
    ask_for_facts(x.uid, x.marks, query);
  auto call = context_.call();
  const auto found = co_await read_local_facts(call, std::move(query));
  std::span rest{found};
  for (auto& x : all) {
    const auto facts = rest.first(std::min(x.marks.size(), rest.size()));
    rest = rest.subspan(facts.size());
    if (decides_marks(x.marks, facts))
      store(call, std::move(x), facts);
    else
      context_.start(read_alone_and_store(std::move(x)));
  }
}

/// If its facts are missing or may be outdated, a command makes its own query.
/// So a Raft group that is down fails only the commands that need it.
waiting<void> mark_service::read_alone_and_store(mark_command x) {
  auto call = context_.call();
  fetch_mark_facts query{{}, options_.members_max, {}};
  ask_for_facts(x.uid, x.marks, query);
  const auto found = co_await call.read(std::move(query));
  if (found)
    store(call, std::move(x), *found);
  else
    respond(x, found.error());
}

/// It is no coroutine, because that would add a timer and three messages to
/// each command.
void mark_service::store(const node_call& call, mark_command x,
                         std::span<const mark_facts> facts) {
  const auto until = x.deadline;
  if (const auto admitted = queue_->admit(until); !admitted)
    return respond(x, admitted);
  auto known = full_readings(x, facts);
  auto changes = changes_of_marks(call, x.uid, x.marks, facts, *options_.stats);
  expect(known, x.connection);
  queue_->add(std::move(changes), until,
              [this, one = std::move(x),
               expected = std::move(known)](result<void> outcome) {
                expect(expected, std::nullopt);
                respond(one, outcome);
              });
}

void mark_service::respond(const mark_command& x, result<void> outcome) {
  open_marks_ -= weight_of(x);
  commands_.end(x.number);
  context_.set_backlog(open_marks_);
  if (outcome)
    context_.note_success();
  else
    context_.note_error(std::string{to_string(outcome.error())});
  x.answer->answer(outcome);
}

/// The commands of a round share one message. It leaves before their proposal,
/// which `mark_queue` also starts through the mailbox.
void mark_service::expect(const std::vector<chat_change>& all,
                          std::optional<connection_id> by) {
  if (!all.empty() && unsent_.changes.empty())
    context_.gate()->post([this] {
      unsent_.clears = !options_.tell_notices(std::exchange(unsent_, {}));
    });
  for (const auto& x : all)
    unsent_.changes.emplace_back(x, by);
}

} // namespace jindou::actors
