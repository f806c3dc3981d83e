#include "actors/http/api/v3/sender_checks.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/dialects.hpp"

#include <vector>

namespace jindou::actors::http {

namespace {

/// WuKongIM v3 asks no list in the other types, so its back ends fill none.
bool has_listed_senders(std::uint8_t type) {
  using namespace channel_type;
  return type == person || type == group || type == visitors || type == agent;
}

access_case case_of_sender(const send_request& request, const channel_key& to) {
  access_case res{request.from_uid,
                  {to.type, std::string{without_command_suffix(to.id)}}};
  const auto is_trusted = request.from_system_device
                          || request.from_uid == well_known::system_uid
                          || !has_listed_senders(to.type);
  res.facts.from
    = is_trusted ? policy::origin::back_end : policy::origin::back_end_for_user;
  return res;
}

} // namespace

waiting<void> check_sender(http_call& call, const send_request& request,
                           std::span<submit_batch> all) {
  static constexpr auto send = policy::action::send;
  const auto& options = *call.options.config;
  if (!has_rule(options, dialect_rule::back_end_is_checked))
    co_return;
  std::vector<access_case> cases;
  cases.reserve(all.size());
  for (const auto& x : all)
    cases.push_back(case_of_sender(request, x.channel));
  // After a failed read, a decision lacks a fact, and says `unavailable`.
  co_await read_needed_facts(call, cases, std::span{&send, 1}, options);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto why = cases[i].decide(send, options).why;
    all[i].items.front().verdict = why.error;
    all[i].items.front().cause = why.cause;
  }
}

} // namespace jindou::actors::http
