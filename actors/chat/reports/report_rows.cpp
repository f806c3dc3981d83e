#include "actors/chat/reports/report_rows.hpp"

#include "messages/chat/files/payload_keys.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/sha256.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

namespace jindou::actors {

namespace {

using keyed::report_copy_row;
using keyed::report_place;

constexpr std::size_t group_digits = 3;

report_copy_row row_of_message(report_place at, const copied_message& x) {
  return {{at,
           x.from_uid,
           {},
           x.payload,
           key_list_of(x.file_keys),
           x.message_id,
           x.seq,
           x.time,
           x.is_recalled,
           x.is_cut},
          x.shown_text,
          x.is_recalled ? x.recalled_at : x.edited};
}

copied_message message_in_row(report_copy_row x) {
  return {std::move(x.uid),
          x.message_id,
          x.seq,
          x.time,
          std::move(x.text),
          x.is_recalled,
          x.is_cut,
          split_key_list(x.file_keys),
          x.is_recalled ? 0 : x.changed,
          x.is_recalled ? x.changed : 0,
          std::move(x.shown_text)};
}

std::vector<report_copy_row> rows_of_copy(const evidence_copy& x,
                                          const channel_key& target) {
  const auto& profile = x.profile;
  std::vector<report_copy_row> res{
    {{report_place::name, {}, target, profile.name}},
    {{report_place::logo,
      {},
      target,
      profile.logo,
      key_list_of(profile.file_keys)}},
    {{report_place::extra, {}, target, profile.extra}},
  };
  if (x.message)
    res.push_back(row_of_message(report_place::message, *x.message));
  auto place = static_cast<unsigned>(report_place::first_earlier);
  for (const auto& one : x.earlier)
    res.push_back(row_of_message(static_cast<report_place>(place++), one));
  return res;
}

void take_evidence_row(evidence_copy& to, report_copy_row x) {
  switch (x.place) {
  case report_place::name:
    to.profile.name = std::move(x.text);
    break;
  case report_place::logo:
    to.profile.logo = std::move(x.text);
    to.profile.file_keys = split_key_list(x.file_keys);
    break;
  case report_place::extra:
    to.profile.extra = std::move(x.text);
    break;
  case report_place::message:
    to.message = message_in_row(std::move(x));
    break;
  default:
    to.earlier.push_back(message_in_row(std::move(x)));
  }
}

/// The rows come in the order of their filings.
void take_report_row(report& to, std::vector<evidence_copy>& copies,
                     report_copy_row x) {
  if (x.place == report_place::chat) {
    to.channel = std::move(x.channel);
  } else if (x.place == report_place::target && x.uid.empty()) {
    to.target = std::move(x.channel);
  } else if (x.place == report_place::target) {
    to.creator = std::move(x.uid);
  } else if (x.place == report_place::moderator_note) {
    to.moderator_note = std::move(x.text);
  } else {
    if (copies.empty() || copies.back().filing != x.filing)
      copies.push_back({.time = x.copied, .filing = x.filing});
    take_evidence_row(copies.back(), std::move(x));
  }
}

command::report_put filing_without_evidence(const report& x) {
  command::report_put res{x.id,   x.reporter,   x.kind, x.reason,
                          x.note, x.message_id, x.seq};
  res.parts = {{report_place::chat, {}, x.channel},
               {report_place::target, {}, x.target}};
  return res;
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
  return parse_number<group_id>(id.substr(0, group_digits), 16).value_or(0);
}

command::report_file added_filing_of(const report& x) {
  const auto seen = x.evidence.value_or(report_evidence{});
  command::report_file res{filing_without_evidence(x), seen.filing,
                           rows_of_copy(seen, x.target)};
  if (!x.creator.empty())
    res.copies.push_back({{report_place::target, x.creator}});
  return res;
}

std::vector<evidence_copy*> copies_in(report_evidence& x) {
  std::vector<evidence_copy*> res{&x};
  for (auto& one : x.additions)
    res.push_back(&one);
  return res;
}

std::vector<const evidence_copy*> copies_in(const report_evidence& x) {
  std::vector<const evidence_copy*> res{&x};
  for (const auto& one : x.additions)
    res.push_back(&one);
  return res;
}

std::vector<std::vector<std::string>*> key_lists_in(evidence_copy& x) {
  std::vector<std::vector<std::string>*> res{&x.profile.file_keys};
  if (x.message)
    res.push_back(&x.message->file_keys);
  for (auto& one : x.earlier)
    res.push_back(&one.file_keys);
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
  res.is_target_erased = x.has_erased_subject;
  std::vector<evidence_copy> copies;
  for (auto& part : x.parts)
    take_report_row(res, copies, {std::move(part), {}, 0, 0, head.copied});
  for (auto& row : x.copies)
    take_report_row(res, copies, std::move(row));
  if (with_evidence && copies.empty())
    res.evidence = report_evidence{};
  else if (with_evidence)
    res.evidence
      = report_evidence{copies.front(), {copies.begin() + 1, copies.end()}};
  return res;
}

} // namespace jindou::actors
