#include "apps/move/file/item_reader.hpp"

#include "apps/move/file/item_fields.hpp"
#include "apps/move/file/stream_export.hpp"
#include "apps/move/json_values.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <istream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::moving {

namespace {

/// Names the format of a file by the beginning of its first object. Returns ""
/// if it knows none.
std::string_view other_format_of(const json& first) {
  const auto has = [&first](const char* name) { return first.contains(name); };
  if (has("data") || has("item"))
    return {};
  if (has("guild") || has("Contents"))
    return "an export of Discord";
  if (has("ts") || has("team_id") || has("is_general"))
    return "an export of Slack";
  if (text_in(first, "type") == "version")
    return "an export of Mattermost";
  if (has("about") || has("chats") || (has("type") && has("messages")))
    return "an export of Telegram";
  if (has("cid") || has("message"))
    return "single objects of Stream's API, as in its export of version 2";
  if (has("user") && has("messages"))
    return "Stream's export of a user";
  return {};
}

/// Returns the error for a file of this format.
std::string other_format_text(std::string_view format) {
  return fmt::format("the import does not read {}. See "
                     "docs/back-end/messages.md#other-formats",
                     format);
}

class item_builder final : public wire::json_listener {
public:
  bool null() override {
    return add(nullptr) != nullptr;
  }

  bool truth(bool x) override {
    return add(x) != nullptr;
  }

  bool number(std::string_view digits) override {
    return text(digits);
  }

  bool text(std::string_view x) override {
    return add(x) != nullptr;
  }

  bool begin_object() override {
    open_.push_back(add(json::object()));
    return true;
  }

  bool name(std::string_view x) override {
    name_ = x;
    return true;
  }

  bool begin_array() override {
    open_.push_back(add(json::array()));
    return true;
  }

  bool end() override {
    open_.pop_back();
    return true;
  }

  json root;

private:
  json* add(json x) {
    if (open_.empty())
      return &(root = std::move(x));
    auto& to = *open_.back();
    return &(to.is_array() ? to.emplace_back(std::move(x))
                           : to[name_] = std::move(x));
  }

  std::vector<json*> open_;
  std::string name_;
};

/// The next value of the file. If it is too long or not valid, `value` has its
/// beginning.
struct scanned_value {
  json value;
  std::size_t bytes = 0;
  std::string_view fault = {};
  bool is_whole = true;
};

scanned_value scan_value(std::string_view text) {
  item_builder item;
  const auto read = wire::read_json(text, item);
  scanned_value res{std::move(item.root), read.at};
  res.is_whole = read.is == wire::json_extent::verdict::good;
  if (!res.is_whole)
    res.fault = read.at + 8 >= item_bytes_max
                  ? "the item has more than 256 KiB. Each message must be an "
                    "item of its own"
                  : "the item is not valid JSON";
  else if (!wire::is_valid_utf8(text.substr(0, read.at)))
    res.fault = "the item is not UTF-8. Save the file as UTF-8";
  return res;
}

class item_scanner {
public:
  item_scanner(std::istream& file, import_tally& faults,
               const item_visitor& visit)
      : file_(file), faults_(faults), visit_(visit) {
    // nop
  }

  void run() {
    if (const auto why = objection_to_start(); !why.empty())
      return reject(why);
    while (skip_space()) {
      if (!in_array_ && take("[")) {
        in_array_ = true;
        taken_line_ = at_.line;
      } else if (in_array_ && take("]")) {
        in_array_ = false;
      } else if (!take(",") && !read_object()) {
        return;
      }
    }
    at_.label.clear();
    if (file_.bad())
      reject("the file cannot be read");
    else if (in_array_)
      reject("the file ends before the ] of its array");
  }

  bool is_complete() const {
    return is_complete_;
  }

private:
  std::string objection_to_start() {
    const auto start = rest().substr(0, 2);
    if (start == "\xff\xfe" || start == "\xfe\xff")
      return "the file is UTF-16. Save it as UTF-8";
    if (start == "\x1f\x8b" || start == "PK")
      return "the file is compressed. Unpack it first";
    if (skip_space() && !rest().starts_with('{') && !rest().starts_with('['))
      return other_format_text("text that does not begin as JSON");
    return {};
  }

  void reject(std::string_view why) {
    faults_.reject(at_.line, at_.label + std::string{why});
    is_complete_ = false;
  }

  /// Returns the unread text. It has the largest item, unless the file ends.
  std::string_view rest() {
    if (buffer_.size() - used_ < item_bytes_max && file_.good()) {
      buffer_.erase(0, std::exchange(used_, 0));
      const auto old = buffer_.size();
      buffer_.resize(old + read_bytes);
      file_.read(buffer_.data() + old, read_bytes);
      buffer_.resize(old + static_cast<std::size_t>(file_.gcount()));
    }
    return std::string_view{buffer_}.substr(used_, item_bytes_max);
  }

  void skip(std::size_t bytes) {
    const auto part = std::string_view{buffer_}.substr(used_, bytes);
    at_.line += static_cast<std::uint64_t>(std::ranges::count(part, '\n'));
    at_.offset += part.size();
    used_ += part.size();
  }

  bool take(std::string_view x) {
    const auto found = rest().starts_with(x);
    skip(found ? x.size() : 0);
    return found;
  }

  /// Returns false at the end. Files that were joined have several marks of the
  /// byte order.
  bool skip_space() {
    for (auto text = rest(); !text.empty(); text = rest()) {
      const auto end = text.find_first_not_of(" \t\r\n");
      skip(std::min(end, text.size()));
      if (end != std::string_view::npos && !take("\xef\xbb\xbf"))
        return true;
    }
    return false;
  }

  /// A line alone does not name an item that shares it with another one.
  void name_item(const json& x) {
    ++items_;
    at_.label.clear();
    if (std::exchange(taken_line_, at_.line) != at_.line)
      return;
    const auto id = text_in(x, "id") + text_in(field(x, "data"), "id")
                    + text_in(field(x, "item"), "id");
    at_.label = id.empty()
                  ? fmt::format("item {}: ", items_)
                  : fmt::format("item {} (id {}): ", items_, in_quotes(id));
  }

  /// Returns false if the start of the next object is unknown.
  bool read_object() {
    const auto x = scan_value(rest());
    if (const auto other = items_ == 0 ? other_format_of(x.value) : "";
        !other.empty()) {
      reject(other_format_text(other));
      return false;
    }
    if (is_exported_channel(x.value))
      return read_exported_channel(x.value);
    name_item(x.value);
    if (!x.is_whole)
      return skip_bad_line(x.fault);
    if (is_item(x))
      visit_(x.value, at_);
    skip(x.bytes);
    return true;
  }

  bool is_item(const scanned_value& x) {
    if (!x.fault.empty() || !x.value.is_object())
      reject(x.fault.empty() ? "an item must be a JSON object" : x.fault);
    return x.fault.empty() && x.value.is_object();
  }

  bool read_exported_channel(const json& beginning) {
    at_.is_exported = true;
    const auto visit = [this](const json& item) { visit_(item, at_); };
    exported_channel channel{beginning, faults_, visit};
    auto own_place = at_;
    take("{");
    while (skip_space() && !rest().starts_with('}'))
      if (!take(",") && !read_exported_field(channel))
        return false;
    if (!take("}")) {
      at_.label.clear();
      reject("the file ends before the } of its channel");
      return false;
    }
    own_place.label = "channel " + in_quotes(channel.id()) + ": ";
    visit_(channel.own_item(), own_place);
    at_.is_exported = false;
    return true;
  }

  bool read_exported_field(exported_channel& to) {
    const auto name = scan_value(rest());
    skip(name.bytes);
    skip_space();
    if (!name.value.is_string() || !take(":")) {
      at_.label.clear();
      reject("the channel is not valid JSON");
      return false;
    }
    const auto& text = name.value.get_ref<const std::string&>();
    skip_space();
    if (!take("["))
      return read_exported_part(to, text);
    to.begin_list(text);
    while (skip_space() && !take("]"))
      if (!take(",") && !read_exported_part(to, text))
        return false;
    return true;
  }

  bool read_exported_part(exported_channel& to, const std::string& name) {
    auto x = scan_value(rest());
    name_item(x.value);
    if (!x.fault.empty())
      reject(x.fault);
    else if (!to.add(name, std::move(x.value)))
      reject(name + " must contain objects");
    skip(x.bytes);
    return x.is_whole;
  }

  bool skip_bad_line(std::string_view why) {
    reject(why);
    for (const auto line = at_.line;
         !in_array_ && at_.line == line && !rest().empty();)
      skip(std::min(rest().find('\n'), rest().size() - 1) + 1);
    return !in_array_;
  }

  static constexpr std::streamsize read_bytes = 4 * item_bytes_max;

  std::istream& file_;
  import_tally& faults_;
  const item_visitor& visit_;
  std::string buffer_;
  std::size_t used_ = 0;
  item_place at_;
  std::uint64_t items_ = 0;
  /// The last line in which an item or an array has begun.
  std::uint64_t taken_line_ = 0;
  bool in_array_ = false;
  bool is_complete_ = true;
};

} // namespace

bool read_items(std::istream& file, import_tally& faults,
                const item_visitor& visit) {
  item_scanner scanner{file, faults, visit};
  scanner.run();
  return scanner.is_complete();
}

} // namespace jindou::moving
