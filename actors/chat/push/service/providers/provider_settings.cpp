#include "actors/chat/push/service/providers/provider_settings.hpp"

#include "actors/basics/json/json_tree.hpp"
#include "messages/system/files.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>

namespace jindou::actors::device_push::providers {

namespace {

bool is_one_word(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char c) {
    return c > ' ' && c <= '~';
  });
}

/// Collects the settings, and remembers the first problem.
class settings_parser {
public:
  settings_parser(const option_values& x,
                  const provider_settings::read_fun& read)
      : x_(x.push), proxy_(x.push.proxy), read_(read) {
    // nop
  }

  result<provider_settings, std::string> parse() {
    provider_settings res;
    if (!x_.web_key_file.empty())
      res.web = web();
    if (!x_.apns_key_file.empty()) {
      res.apns = apns();
      res.apns_sandbox = sandbox_of(res.apns);
    } else {
      need(x_.apns_sandbox_key_file.empty(), "apns-sandbox-key-file",
           "it needs push.apns-key-file, which can name the same file");
    }
    if (!x_.fcm_key_file.empty())
      res.fcm = fcm();
    if (!proxy_.empty())
      res.proxy = proxy();
    if (!problem_.empty())
      return problem_;
    return res;
  }

private:
  void need(bool good, std::string_view option, std::string_view problem) {
    if (!good && problem_.empty())
      problem_.append("push.").append(option).append(": ").append(problem);
  }

  template <class T>
  T value_of(std::string_view option, result<T, std::string> x) {
    need(static_cast<bool>(x), option, x ? "" : x.error());
    return x ? *std::move(x) : T{};
  }

  std::string word(std::string_view option, const std::string& text) {
    need(is_one_word(text), option, "APNs needs this value, without spaces");
    return text;
  }

  std::string text_in(std::string_view option, const std::string& path) {
    auto res = read_(path);
    need(res.has_value(), option, path + ": the file cannot be read");
    return res.value_or("");
  }

  std::optional<signing_key> p256_key(std::string_view option,
                                      const std::string& path) {
    auto res = signing_key::parse_p256(text_in(option, path));
    if (res)
      return *std::move(res);
    need(false, option, path + ": " + res.error());
    return std::nullopt;
  }

  /// Returns the URL `base`, with `path` after its own path.
  outbound::url address(std::string_view option, std::string_view base,
                        const std::string& path) {
    auto res = outbound::parse_url(base);
    need(res && res->tls && res->credentials.empty(), option,
         "it must be an https URL without a user name");
    if (!res)
      return {};
    if (res->target.ends_with('/'))
      res->target.pop_back();
    res->target += path;
    return *std::move(res);
  }

  outbound::url proxy() {
    auto res = outbound::parse_url(proxy_);
    need(res && !res->tls, "proxy",
         "it must have the form http://[user:password@]host:port");
    return res ? *std::move(res) : outbound::url{};
  }

  std::optional<web_settings> web() {
    const auto& contact = x_.web_contact;
    const auto is_mail = contact.starts_with("mailto:")
                         && contact.find('@') != std::string::npos;
    need(is_one_word(contact) && (is_mail || contact.starts_with("https://")),
         "web-contact",
         "Web Push needs an address such as mailto:ops@example.com, or an "
         "https URL");
    need(outbound::parse_url(x_.web_url)
           && x_.web_url.find('#') == std::string::npos,
         "web-url",
         "Web Push needs the URL of your chat page, without a fragment");
    auto hosts = value_of("web-hosts", endpoint_rules::parse(x_.web_hosts));
    auto networks
      = value_of("private-networks", address_list::parse(x_.private_networks));
    auto key = p256_key("web-key-file", x_.web_key_file);
    if (!key)
      return std::nullopt;
    return web_settings{*key, contact, x_.web_url, hosts, networks};
  }

  std::vector<std::string> topics() {
    auto res = topics_in(x_.apns_topic);
    need(!res.empty() && std::ranges::all_of(res, is_one_word), "apns-topic",
         "APNs needs a bundle id, or several with commas between them");
    return res;
  }

  std::optional<apns_settings> apns() {
    auto key = p256_key("apns-key-file", x_.apns_key_file);
    if (!key)
      return std::nullopt;
    return apns_settings{*key, word("apns-key-id", x_.apns_key_id),
                         word("apns-team-id", x_.apns_team_id), topics(),
                         address("apns-url", x_.apns_url, "/3/device/")};
  }

  std::optional<apns_settings> sandbox_of(std::optional<apns_settings> x) {
    if (!x)
      return x;
    x->address = address("apns-sandbox-url", x_.apns_sandbox_url, "/3/device/");
    if (x_.apns_sandbox_key_file.empty())
      return x;
    x->key = p256_key("apns-sandbox-key-file", x_.apns_sandbox_key_file)
               .value_or(x->key);
    x->key_id = word("apns-sandbox-key-id", x_.apns_sandbox_key_id);
    return x;
  }

  std::optional<fcm_settings> fcm() {
    constexpr auto option = "fcm-key-file";
    const auto& path = x_.fcm_key_file;
    const auto parsed = parse_object(decoded_text(text_in(option, path)));
    need(parsed.has_value(), option,
         path
           + ": it must be the JSON key of a service account, but it is not "
             "valid JSON");
    const auto all = parsed.value_or(json_node{});
    const auto field = [&](const char* name) {
      auto res = all.text_of(name).value_or("");
      need(!res.empty(), option,
           path + ": it must be the JSON key of a service account, with "
             + name);
      return res;
    };
    const auto key = signing_key::parse_rsa(field("private_key"));
    const auto project = field("project_id");
    const auto account = field("client_email");
    const auto tokens = outbound::parse_url(field("token_uri"));
    need(static_cast<bool>(key), option, path + ": private_key is no RSA key");
    need(tokens && tokens->tls, option, path + ": token_uri is no https URL");
    need(is_one_word(project), option, path + ": project_id is not valid");
    if (!key || !tokens)
      return std::nullopt;
    return fcm_settings{*key, all.text_of("private_key_id").value_or(""),
                        account, *tokens,
                        address("fcm-url", x_.fcm_url,
                                "/v1/projects/" + project + "/messages:send")};
  }

  const option_sections::push& x_;
  const std::string& proxy_;
  const provider_settings::read_fun& read_;
  std::string problem_;
};

} // namespace

bool is_local_contact(std::string_view contact) {
  const auto page = outbound::parse_url(contact);
  const auto mail = contact.substr(0, contact.find('?'));
  const auto host
    = '.' + lower_case(page ? page->host : mail.substr(mail.rfind('@') + 1));
  return host.ends_with(".localhost") || host.ends_with(".local");
}

result<provider_settings, std::string>
provider_settings::parse(const option_values& x, const read_fun& read) {
  return settings_parser{x, read}.parse();
}

} // namespace jindou::actors::device_push::providers
