#pragma once

#include "messages/wire/json/json_text.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// The labels of groups. A *label list* is one text: the labels, sorted and
/// each once, with a space between them. Pure.
namespace jindou {

/// The most labels that one filter can name.
constexpr std::size_t filter_labels_max = 4;

/// True for 1 to 64 bytes without white space and control characters. Replicas
/// do not apply this rule, so it can change.
bool is_label(std::string_view text);

/// Shape: `is_label` accepts each of `labels`.
std::string label_list_of(std::vector<std::string> labels);

std::vector<std::string_view> labels_in(std::string_view list);

/// True if the label list `list` has every label of the label list `wanted`.
bool has_labels(std::string_view list, std::string_view wanted);

/// Adds a label list as the array `labels`, unless it is empty.
void add_labels(wire::json_object& to, std::string_view list);

} // namespace jindou
