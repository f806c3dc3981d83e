#include "actors/inspection/port/shell_relay.hpp"

#include "actors/inspection/port/envelope.hpp"
#include "messages/basics/little_endian.hpp"

#include <utility>

namespace jindou::actors::inspection {

shell_relay::shell_relay(node_id self, peer::sender send)
    : self_(self), send_(std::move(send)) {
  // nop
}

void shell_relay::answer_by(answerer f) {
  std::lock_guard guard{mutex_};
  answerer_.swap(f);
}

std::uint64_t shell_relay::ask(node_id node, const std::string& line,
                               const std::optional<std::string>& admin) {
  std::lock_guard guard{mutex_};
  auto& x = open_[++last_] = {node};
  const auto name = admin.value_or("").substr(0, 127);
  if (node == self_)
    serve({node, 0, last_}, {line, admin});
  else if (!links_.contains(node))
    x.answer = encode_failure(not_linked);
  else if (!admin)
    send({node, links_[node].epoch, last_}, line_kind, line);
  else
    send({node, links_[node].epoch, last_}, admin_kind,
         static_cast<char>(name.size()) + name + line);
  return last_;
}

bool shell_relay::is_answered(std::uint64_t question) const {
  std::lock_guard guard{mutex_};
  return open_.at(question).answer.has_value();
}

std::optional<std::string> shell_relay::take(std::uint64_t question) {
  std::lock_guard guard{mutex_};
  return std::move(open_.extract(question).mapped().answer);
}

void shell_relay::on_link(const peer::link_state& x) {
  std::lock_guard guard{mutex_};
  auto open = x.open[static_cast<std::size_t>(peer::lane::bulk)];
  if (x.up)
    links_[x.node] = {x.epoch, open, open ? 0 : links_[x.node].queued};
  else
    links_.erase(x.node);
}

/// Handles shell requests and responses from another node. For flow control,
/// the batch counts as processed at once, not when its commands finish.
/// Otherwise a slow command could block other traffic on the link.
void shell_relay::on_batch(const peer::batch& x) {
  std::lock_guard guard{mutex_};
  for (auto& one : x.records) {
    le_reader in{one.body.span()};
    asker from{x.node, x.epoch, in.number<std::uint64_t>()};
    std::optional<std::string> admin;
    if (one.kind == admin_kind)
      admin = in.text(in.number<std::uint8_t>());
    auto text = in.text(in.left());
    if (one.kind == table_kind)
      note(from, std::string{text});
    else if ((one.kind == line_kind || admin) && in.good()
             && text.size() <= question_bytes_max)
      serve(from, {std::string{text}, std::move(admin)});
  }
}

void shell_relay::serve(const asker& from, command what) {
  if (!answerer_ || answering_ >= answering_max)
    return give(from, encode_failure("takes no questions now"));
  ++answering_;
  auto back = [self = shared_from_this(), from](result<std::string> x) {
    std::lock_guard guard{self->mutex_};
    --self->answering_;
    self->give(from, x ? *std::move(x) : encode_failure("lost the question"));
  };
  answerer_(std::move(what), make_reply<std::string>(std::move(back)));
}

void shell_relay::give(const asker& to, std::string text) {
  if (to.node == self_)
    return note(to, std::move(text));
  auto at = links_.find(to.node);
  if (at == links_.end() || at->second.queued > answer_bytes_max)
    // Drop the response. The requesting node reports that this node did not
    // respond.
    return;
  if (text.size() > answer_bytes_max)
    text = encode_failure("has too much to say; lower --limit");
  at->second.queued += at->second.open ? 0 : text.size();
  send(to, table_kind, text);
}

void shell_relay::note(const asker& from, std::string text) {
  auto at = open_.find(from.number);
  if (at != open_.end() && at->second.node == from.node)
    at->second.answer = std::move(text);
}

void shell_relay::send(const asker& to, record_kind kind,
                       const std::string& text) const {
  byte_vector body;
  append_le(body, to.number);
  jindou::append_text(body, text);
  // A link between two nodes has several lanes, which are streams with separate
  // flow control. Requests use the control lane, because operators need the
  // shell most when the other lanes are blocked.
  auto lane = kind == table_kind ? peer::lane::bulk : peer::lane::control;
  peer::record one{kind, lane, shared_bytes{std::move(body)}};
  send_({{to.node, to.epoch, peer::service::shell, {std::move(one)}}});
}

} // namespace jindou::actors::inspection
