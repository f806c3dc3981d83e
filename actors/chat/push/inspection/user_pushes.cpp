#include "actors/chat/push/inspection/user_pushes.hpp"

#include "actors/basics/http_client/url.hpp"
#include "actors/chat/push/push_registrations.hpp"
#include "actors/inspection/stored/stored_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

std::string host_in(std::string_view address) {
  const auto x = outbound::parse_url(address);
  return x ? x->host : "";
}

std::string chosen_options_of(const push_registration& x) {
  std::string res;
  for (const auto& [is_on, name] :
       {std::pair{x.sandbox, "sandbox"}, std::pair{x.data_only, "data_only"},
        std::pair{x.options.updates, "updates"},
        std::pair{x.options.expo, "expo"}})
    if (is_on)
      res.append(res.empty() ? "" : " ").append(name);
  return res;
}

} // namespace

waiting<table> list_push_registrations(shell_call& call, std::string uid) {
  std::vector<std::string> uids{uid};
  const auto now = static_cast<std::uint64_t>(call.of.port->cluster_ms());
  CO_TRY_READ(found, co_await read_registrations(call, std::move(uids), now));
  auto& all = found.front();
  std::ranges::sort(all, std::greater{}, &push_registration::registered);
  table res;
  res.facts = {{"uid", uid}};
  res.columns
    = {{"provider"}, {"device"},  {"flag", kind::number},    {"service"},
       {"app"},      {"options"}, {"registered", kind::time}};
  for (const auto& x : all)
    res.rows.push_back(
      {std::string{to_string(x.provider)}, x.id.substr(0, 8),
       std::to_string(x.device_flag),
       x.provider == push_provider::webpush ? host_in(x.token) : "",
       x.options.page.empty() ? x.options.topic : host_in(x.options.page),
       chosen_options_of(x), std::to_string(x.registered)});
  co_return res;
}

waiting<table> with_push_facts(shell_call& call, table x, std::string uid) {
  if (x.end != outcome::ok)
    co_return x;
  const auto all = co_await list_push_registrations(call, std::move(uid));
  if (all.end == outcome::ok)
    x.facts.push_back(
      {"push_devices", std::to_string(all.rows.size()), kind::number});
  else
    x.notes.emplace_back(
      "The user's push registrations cannot be read. See `raft`.");
  co_return x;
}

} // namespace jindou::actors::inspection
