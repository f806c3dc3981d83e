// The error codes of the HTTP routes, and the outcomes of a command that has failed.
import type { Phrase } from './phrase';

export const failures = {
  unreachable: ['The node does not respond.', '节点没有响应。'],
  unexpected: ['The response was not as expected.', '收到了意外的响应。'],
  bad_request: ['The node has rejected the request.', '节点拒绝了该请求。'],
  wrong_secret: ['The secret is wrong.', '密钥不正确。'],
  no_session: ['Your session has ended. Log in again.', '登录已失效，请重新登录。'],
  cross_site: ['The node rejects requests from another site.', '节点拒绝来自其他站点的请求。'],
  bad_csrf_token: ['The session has changed. Reload the page.', '登录状态已改变，请刷新页面。'],
  console_off: ['The console is turned off on this node.', '该节点已关闭控制台。'],
  foreign_host: [
    'This host name is not listed in the option console.hosts.',
    '该主机名不在配置项 console.hosts 中。',
  ],
  not_found: ['The node does not know this route.', '节点没有这个接口。'],
  confirmation_needed: ['This command needs a confirmation.', '该命令需要确认。'],
  too_many_logins: ['Too many failed logins. Try again later.', '登录失败次数过多，请稍后再试。'],
  busy: ['The node is running too many commands.', '节点正在执行的命令过多。'],
  unavailable: ['The node cannot run commands now.', '节点暂时无法执行命令。'],
  failed: ['The command has failed.', '命令执行失败。'],
  usage: ['The node has rejected the input.', '节点不接受该输入。'],
  refused: ['This is not allowed.', '不允许执行该操作。'],
} satisfies Record<string, Phrase>;
