#include "actors/node_api/reports/report_rows.hpp"

#include "messages/basics/hex.hpp"
#include "messages/files/payload_keys.hpp"
#include "messages/wire/sha256.hpp"

#include <spdlog/fmt/fmt.h>

#include <charconv>
#include <utility>

namespace jindou::actors {

namespace {

using keyed::report_part_row;
using keyed::report_place;

constexpr std::size_t group_digits = 3;

report_part_row part_of_message(report_place at, const copied_message& x) {
  return {
    at,           x.from_uid, {},     x.payload,     key_list_of(x.file_keys),
    x.message_id, x.seq,      x.time, x.is_recalled, x.is_cut};
}

copied_message message_in_part(report_part_row x) {
  return {
    std::move(x.uid),  x.message_id,  x.seq,    x.time,
    std::move(x.text), x.is_recalled, x.is_cut, split_key_list(x.file_keys)};
}

void take_report_part(report& to, report_evidence& seen, report_part_row x) {
  switch (x.place) {
  case report_place::chat:
    to.channel = std::move(x.channel);
    break;
  case report_place::target:
    to.target = std::move(x.channel);
    break;
  case report_place::moderator_note:
    to.moderator_note = std::move(x.text);
    break;
  case report_place::name:
    seen.profile.name = std::move(x.text);
    break;
  case report_place::logo:
    seen.profile.logo = std::move(x.text);
    seen.profile.file_keys = split_key_list(x.file_keys);
    break;
  case report_place::extra:
    seen.profile.extra = std::move(x.text);
    break;
  case report_place::message:
    seen.message = message_in_part(std::move(x));
    break;
  default:
    seen.earlier.push_back(message_in_part(std::move(x)));
  }
}

} // namespace

std::string report_id_of(const report& x, group_id group) {
  // The sizes keep the names apart, whatever bytes they have.
  const auto text = fmt::format("report/{}/{}/{}/{}/{}/{}",
                                x.reason == report_reason::blocked ? 1 : 0,
                                x.message_id, unsigned{x.channel.type},
                                x.reporter.size(), x.reporter, x.channel.id);
  const auto sum = wire::sha256(as_bytes(text));
  auto res = fmt::format("{:0{}x}{}", group, group_digits, hex_of(sum));
  res.resize(keyed::report_id_bytes);
  return res;
}

std::optional<group_id> group_in_report_id(std::string_view id) {
  if (id.size() != keyed::report_id_bytes
      || id.find_first_not_of("0123456789abcdef") != std::string_view::npos)
    return std::nullopt;
  group_id res = 0;
  std::from_chars(id.data(), id.data() + group_digits, res, 16);
  return res;
}

command::report_put filing_of(const report& x) {
  command::report_put res{x.id,   x.reporter,   x.kind, x.reason,
                          x.note, x.message_id, x.seq};
  const auto seen = x.evidence.value_or(report_evidence{});
  const auto& profile = seen.profile;
  res.parts = {
    {report_place::chat, {}, x.channel},
    {report_place::target, {}, x.target},
    {report_place::name, {}, x.target, profile.name},
    {report_place::logo,
     {},
     x.target,
     profile.logo,
     key_list_of(profile.file_keys)},
    {report_place::extra, {}, x.target, profile.extra},
  };
  if (seen.message)
    res.parts.push_back(part_of_message(report_place::message, *seen.message));
  auto place = static_cast<unsigned>(report_place::first_earlier);
  for (const auto& one : seen.earlier)
    res.parts.push_back(
      part_of_message(static_cast<report_place>(place++), one));
  return res;
}

report report_from(stored_report x, bool with_evidence) {
  const auto& head = x.head;
  report res{.id = head.id,
             .state = head.state,
             .kind = head.kind,
             .reason = head.reason,
             .reporter = std::move(x.filed.uid),
             .note = std::move(x.filed.note),
             .message_id = head.message_id,
             .seq = head.seq,
             .opened = head.opened,
             .closed = head.closed,
             .expires = head.expires(),
             .actions = head.actions};
  report_evidence seen;
  for (auto& part : x.parts)
    take_report_part(res, seen, std::move(part));
  if (with_evidence)
    res.evidence = std::move(seen);
  return res;
}

} // namespace jindou::actors
