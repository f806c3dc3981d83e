#include "apps/node/cluster/secret_transfer.hpp"

#include "apps/node/start/secret_file.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <string_view>
#include <utility>

namespace jindou::app {

namespace {

/// The record types. A request has no body. A response has one line for each
/// secret, and the JWT secrets take the rest.
constexpr std::uint8_t secrets_wanted = 1;
constexpr std::uint8_t secrets_given = 2;
constexpr std::uint8_t webhook_secret_wanted = 3;
/// Its body is a set with only that secret.
constexpr std::uint8_t webhook_secret_given = 4;
/// For a member that became active without them. The response is
/// `secrets_given` with only the key of Web Push and the JWT secrets.
constexpr std::uint8_t client_keys_wanted = 5;

shared_bytes encode_secrets(const secret_set& x) {
  std::string text;
  for (const auto& one : x)
    text.append(one).append("\n");
  auto bytes = as_bytes(text);
  return shared_bytes{byte_vector{bytes.begin(), bytes.end()}};
}

/// Accepts only secrets that `read_secret` can read back.
std::optional<secret_set> decode_secrets(std::string_view text) {
  secret_set res;
  for (auto& one : std::span{res}.first(jwt_secrets_place)) {
    auto end = text.find('\n');
    if (end > secret_bytes_max
        || (end > 0 && static_cast<unsigned char>(text[end - 1]) <= ' '))
      return std::nullopt;
    one = text.substr(0, end);
    text.remove_prefix(end + 1);
  }
  if (text.ends_with('\n'))
    text.remove_suffix(1);
  if (text.size() > jwt_secrets_bytes_max)
    return std::nullopt;
  res[jwt_secrets_place] = text;
  return res;
}

bool has_state(const member_list* list, node_id node, std::string_view uuid,
               member_state state) {
  const auto* x = list != nullptr ? list->find(node) : nullptr;
  return x != nullptr && x->state == state && x->runs_on(uuid);
}

/// True if no active member has a lower id.
bool is_first_member(const member_list& list, node_id node) {
  return std::ranges::none_of(list.all, [node](const auto& x) {
    return x.state == member_state::active && x.address.node < node;
  });
}

} // namespace

secret_transfer::secret_transfer(options x) : options_(std::move(x)) {
  // nop
}

bool secret_transfer::is_listed_as(member_state state,
                                   const member_list* list) const {
  return has_state(list, options_.self, options_.data_uuid, state);
}

void secret_transfer::on_link(const peer::link_state& x,
                              const member_list* list) {
  if (!x.up) {
    links_.erase(x.node);
    return;
  }
  auto& known = links_[x.node];
  if (known.epoch == x.epoch)
    return;
  known = {x.epoch, x.data_uuid};
  // Ask at once, even without a list. A node that was killed while it joined
  // can be promoted within moments, and then gets no response any more.
  if (options_.generated && !is_listed_as(member_state::active, list))
    send(x.node, known, secrets_wanted);
}

void secret_transfer::on_batch(const peer::batch& x, const member_list* list) {
  auto from = links_.find(x.node);
  if (from == links_.end() || from->second.epoch != x.epoch)
    return;
  std::set<std::uint8_t> wanted;
  for (const auto& one : x.records)
    if (one.kind == secrets_given)
      receive(as_text(one.body.span()));
    else if (one.kind == webhook_secret_given)
      webhook_secret_ = decode_secrets(as_text(one.body.span()))
                          .value_or(secret_set{})[webhook_secret_place];
    else
      wanted.insert(one.kind);
  // A node that has joined without the cluster's secrets must not pass its own
  // ones on.
  if (!options_.due && is_listed_as(member_state::active, list))
    for (const auto kind : wanted)
      respond(x.node, from->second, kind, list);
}

void secret_transfer::receive(std::string_view text) {
  if (options_.generated && !received_)
    received_ = decode_secrets(text);
}

void secret_transfer::respond(node_id node, const link& over,
                              std::uint8_t wanted, const member_list* list) {
  if (!has_state(list, node, over.data_uuid,
                 wanted == secrets_wanted ? member_state::joining
                                          : member_state::active))
    return;
  const auto all = offered(list);
  secret_set only;
  if (wanted == secrets_wanted) {
    send(node, over, secrets_given, encode_secrets(all));
  } else if (wanted == client_keys_wanted) {
    for (const auto i : {web_key_place, jwt_secrets_place})
      only[i] = all[i];
    send(node, over, secrets_given, encode_secrets(only));
  } else if (wanted == webhook_secret_wanted
             && !all[webhook_secret_place].empty()) {
    only[webhook_secret_place] = all[webhook_secret_place];
    send(node, over, webhook_secret_given, encode_secrets(only));
  }
}

/// Leaves out a webhook secret that this node may still replace.
secret_set secret_transfer::offered(const member_list* list) const {
  auto res = options_.own;
  if (options_.wants_webhook_secret && !is_first_member(*list, options_.self))
    res[webhook_secret_place].clear();
  return res;
}

secret_transfer::action secret_transfer::next(const member_list* list,
                                              bool must_restart,
                                              std::int64_t now_ms) {
  if (!options_.generated)
    return must_restart || received_ ? action::restart
                                     : next_for_webhook_secret(list);
  if (received_) {
    options_.generated = false;
    return action::store;
  }
  auto joins = must_restart || is_listed_as(member_state::joining, list);
  if (!options_.due)
    return decide(joins, list);
  if (!give_up_ms_)
    give_up_ms_ = now_ms + patience_ms;
  if (now_ms >= *give_up_ms_ && !std::exchange(warned_, true))
    return action::warn;
  if (warned_ && must_restart && !is_incomplete())
    return action::restart;
  ask_members(joins, list);
  return action::none;
}

void secret_transfer::ask_members(bool joins, const member_list* list) {
  for (const auto& [node, over] : links_)
    if (is_incomplete() && is_listed_as(member_state::active, list))
      send(node, over, client_keys_wanted);
    else if (joins)
      send(node, over, secrets_wanted);
}

/// Decides whether this node needs the cluster's secrets or keeps its own.
secret_transfer::action secret_transfer::decide(bool joins,
                                                const member_list* list) {
  options_.due = joins;
  options_.generated = joins || !is_listed_as(member_state::active, list);
  if (joins)
    return action::remember;
  return options_.generated ? action::none : action::keep;
}

secret_transfer::action
secret_transfer::next_for_webhook_secret(const member_list* list) {
  if (!options_.wants_webhook_secret
      || !is_listed_as(member_state::active, list))
    return action::none;
  if (!webhook_secret_.empty()) {
    options_.wants_webhook_secret = false;
    options_.own[webhook_secret_place] = webhook_secret_;
    return action::store_webhook_secret;
  }
  if (is_first_member(*list, options_.self)) {
    options_.wants_webhook_secret = false;
    return action::keep_webhook_secret;
  }
  for (const auto& [node, over] : links_)
    send(node, over, webhook_secret_wanted);
  return action::none;
}

void secret_transfer::send(node_id node, const link& over, std::uint8_t kind,
                           shared_bytes body) {
  out_.push_back({node,
                  over.epoch,
                  peer::service::secrets,
                  {{kind, peer::lane::control, std::move(body)}}});
}

std::vector<peer::batch> secret_transfer::take() {
  return std::exchange(out_, {});
}

} // namespace jindou::app
