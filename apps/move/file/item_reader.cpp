#include "apps/move/file/item_reader.hpp"

#include "messages/wire/json_reader.hpp"
#include "messages/wire/json_text.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <istream>
#include <utility>
#include <vector>

namespace jindou::moving {

namespace {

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

class item_scanner {
public:
  item_scanner(std::istream& file, import_tally& faults)
      : file_(file), faults_(faults) {
    // nop
  }

  void run(const std::function<void(const json&, item_place)>& visit) {
    const auto start = rest().substr(0, 2);
    if (start == "\xff\xfe" || start == "\xfe\xff")
      return reject("the file is UTF-16. Save it as UTF-8");
    if (start == "\x1f\x8b" || start == "PK")
      return reject("the file is compressed. Unpack it first");
    skip_space();
    in_array_ = take("[");
    while (skip_space()) {
      if (in_array_ && take("]"))
        in_array_ = false;
      else if (!take(",") && !read_item(visit))
        return;
    }
    if (file_.bad())
      reject("the file cannot be read");
    else if (in_array_)
      reject("the file ends before the ] of its array");
  }

  bool is_complete() const {
    return is_complete_;
  }

private:
  void reject(std::string_view why) {
    faults_.reject(at_.line, why);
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

  /// Returns false if the start of the next item is unknown.
  bool read_item(const std::function<void(const json&, item_place)>& visit) {
    const auto text = rest();
    item_builder item;
    const auto read = wire::read_json(text, item);
    if (read.is != wire::json_extent::verdict::good)
      return skip_bad_line(read.at + 8 >= item_bytes_max);
    if (!wire::is_valid_utf8(text.substr(0, read.at)))
      reject("the item is not UTF-8. Save the file as UTF-8");
    else if (!item.root.is_object())
      reject("an item must be a JSON object");
    else
      visit(item.root, at_);
    skip(read.at);
    return true;
  }

  bool skip_bad_line(bool is_too_long) {
    reject(is_too_long ? "the item has more than 256 KiB. Each message must be "
                         "an item of its own"
                       : "the item is not valid JSON");
    for (const auto line = at_.line;
         !in_array_ && at_.line == line && !rest().empty();)
      skip(std::min(rest().find('\n'), rest().size() - 1) + 1);
    return !in_array_;
  }

  static constexpr std::streamsize read_bytes = 4 * item_bytes_max;

  std::istream& file_;
  import_tally& faults_;
  std::string buffer_;
  std::size_t used_ = 0;
  item_place at_;
  bool in_array_ = false;
  bool is_complete_ = true;
};

} // namespace

bool read_items(std::istream& file, import_tally& faults,
                const std::function<void(const json&, item_place)>& visit) {
  item_scanner scanner{file, faults};
  scanner.run(visit);
  return scanner.is_complete();
}

} // namespace jindou::moving
