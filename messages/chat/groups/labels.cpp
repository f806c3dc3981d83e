#include "messages/chat/groups/labels.hpp"

#include "messages/chat/groups/tables/group_labels_row.hpp"
#include "messages/text/visible_text.hpp"

#include <algorithm>
#include <array>

namespace jindou {

namespace {

/// The white space that `has_controls` does not find. Clients split a text into
/// labels at it, and JavaScript counts U+FEFF too.
constexpr auto label_separators = std::to_array<std::string_view>(
  {" ", "\u00a0", "\u1680", "\u2000", "\u2001", "\u2002", "\u2003", "\u2004",
   "\u2005", "\u2006", "\u2007", "\u2008", "\u2009", "\u200a", "\u202f",
   "\u205f", "\u3000", "\ufeff"});

/// Removes the first label from `list`, and returns it.
std::string_view take_label(std::string_view& list) {
  const auto res = list.substr(0, list.find(' '));
  list.remove_prefix(std::min(res.size() + 1, list.size()));
  return res;
}

} // namespace

bool is_label(std::string_view text) {
  return !text.empty()
         && text.size() <= keyed::group_labels_row::label_bytes_max
         && !has_controls(text)
         && std::ranges::none_of(label_separators, [text](auto x) {
              return text.find(x) != std::string_view::npos;
            });
}

std::string label_list_of(std::vector<std::string> labels) {
  std::ranges::sort(labels);
  labels.erase(std::ranges::unique(labels).begin(), labels.end());
  std::string res;
  for (const auto& x : labels)
    res.append(res.empty() ? "" : " ").append(x);
  return res;
}

std::vector<std::string_view> labels_in(std::string_view list) {
  std::vector<std::string_view> res;
  while (!list.empty())
    res.push_back(take_label(list));
  return res;
}

bool has_labels(std::string_view list, std::string_view wanted) {
  auto next = take_label(wanted);
  while (!next.empty() && !list.empty())
    if (take_label(list) == next)
      next = take_label(wanted);
  return next.empty();
}

void add_labels(wire::json_object& to, std::string_view list) {
  if (!list.empty())
    to.array("labels", labels_in(list), wire::json_string);
}

} // namespace jindou
