#include "configs/src/wukongim/translator.hpp"

#include "configs/src/table/value.hpp"

#include <algorithm>
#include <utility>

namespace jindou::configs::wk {

namespace {

/// WuKongIM takes PROXY headers from anyone. A client could then choose its own
/// address, so jindou takes them only from private networks.
constexpr auto private_networks
  = "127.0.0.0/8,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,::1,fc00::/7";

/// The events that a file of WuKongIM can select.
constexpr std::string_view selectable_events[]{
  "msg.notify",     "msg.offline", "user.onlinestatus", "user.session.status",
  "msg.stream",     "msg.edited",  "msg.deleted",       "channel.changed",
  "report.created", "poll.closed", "msg.finished"};

} // namespace

std::string comma_list(const std::vector<std::string>& items,
                       std::string_view comma) {
  std::string res;
  for (const auto& x : items)
    res.append(res.empty() ? "" : comma).append(x);
  return res;
}

translator::translator() {
  add_default("gateway.trusted-proxies", private_networks);
  // WuKongIM drops a rejected message, so back ends do not expect it to stop a
  // channel. With the highest limit, an outage of weeks still skips nothing.
  add_default("webhook.refusals-max", "1000000");
}

void translator::store_number(const counterpart& row, std::int64_t value,
                              setting& x) {
  const auto& to = *find_option(row.option);
  // Another node id would be another node. A converted value has other bounds.
  const auto allowed = row.option == "node.id" || row.convert != nullptr
                         ? value
                         : std::clamp(value, to.min, to.max);
  if (allowed != value)
    warn(x, "is out of range, so jindou uses the nearest value. "
              + full_name(to) + " must be " + render_bounds(to));
  x.text = std::to_string(allowed) + (row.is == type::duration ? "ns" : "");
}

std::vector<std::string>
translator::keep_events(std::vector<std::string> events, setting& x) {
  std::vector<std::string> kept;
  std::vector<std::string> lacking;
  for (auto& name : events)
    (std::ranges::count(selectable_events, name) > 0 ? kept : lacking)
      .push_back(std::move(name));
  // An empty list would select the usual events. msg.stream is never sent.
  x.text = kept.empty() ? "msg.stream" : comma_list(kept);
  return lacking;
}

void translator::write(const counterpart& row) {
  if (!row.otherwise.empty())
    add_default(row.option, row.otherwise);
  const auto* x = find(row.key);
  if (x != nullptr && !row.option.empty())
    res_.given.push_back(
      {find_option(row.option),
       row.convert != nullptr ? row.convert(x->text) : x->text, x->from});
}

void translator::add_default(std::string_view name, std::string_view text) {
  res_.defaults.push_back({find_option(name), std::string{text}, {}});
}

void translator::warn(const setting& x, const std::string& text) {
  res_.notes.push_back({x.from.name.substr(0, 100) + " " + text, true});
}

void translator::no_effect(const setting& x, std::string_view why) {
  res_.notes.push_back(
    {x.from.name.substr(0, 100) + " has no effect: " + std::string{why}});
}

setting* translator::find(std::string_view key) {
  auto i = read_.find(key);
  return i == read_.end() ? nullptr : &i->second;
}

std::optional<setting> translator::take(std::string_view key) {
  auto x = read_.extract(key);
  return x ? std::optional{std::move(x.mapped())} : std::nullopt;
}

bool translator::says(std::string_view key, std::string_view text) {
  const auto* x = find(key);
  return x != nullptr && x->text == text;
}

} // namespace jindou::configs::wk
